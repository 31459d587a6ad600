/** The viewer's state tables, with a column per node: memory, disk, counted votes and timers. */
import { diskPart, type Field, memoryPart, type Part } from '#content/families/cluster/words/state.ts';
import { lanesOf, laneStatesOf, type LaneState } from '#content/words/lanes.ts';
import { inLine, enumerated } from '#content/words/reading.ts';
import type { Scene } from '#content/words/scene.ts';
import { spelt, valueInLine } from '#content/words/spelling.ts';
import type { PartsReader, StateCell } from '#content/words/tables.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { logEndInWords, diskOf, marksUnsaved, unsaved, nodeStateOf } from './node-state.ts';
import { electionNotes, rivalLeaders } from './notes.ts';
import { votesByEvent } from './votes.ts';

/** What the contract asks a node to report, in the order of the table. */
const persistent = ['currentTerm', 'votedFor'] as const;
export const reported = ['state', ...persistent] as const;
/** The most rows for other fields that a node reports. */
const mostOthers = 8;

export function electionState(scene: Scene): PartsReader {
  const { trace, names } = scene;
  const statesAfter = laneStatesOf(scene);
  const columns = lanesOf(trace).map(names.head);
  const counted = votesByEvent(trace, names);
  const hasDisks = trace.events.some((event) => diskOf(event) !== null);
  const hasTimers = trace.events.some(({ timers }) => timers !== undefined);
  const byJudge = trace.events.some(({ ledger }) => ledger?.votes !== undefined);
  const isMarked = marksUnsaved(scene);
  const kept = persistent.map((key) => fieldOf(trace, key)).map((field) => (isMarked ? withUnsavedMark(field) : field));
  return (index) => {
    const states = statesAfter(index);
    const votes = votesTable(states, counted, byJudge);
    const parts = [
      memoryTable(trace, states, kept),
      ...(hasDisks ? [diskTable(states, kept)] : []),
      votes,
      ...(hasTimers ? [timersTable(states)] : []),
    ];
    return {
      parts: parts.map((part) => ({ ...part, columns })),
      notes: electionNotes(scene, states, counted, index, isMarked),
    };
  };
}

function memoryTable(trace: Trace, states: readonly LaneState[], kept: readonly Field[]): Part {
  const others = new Set(
    states.flatMap((state) => ('event' in state ? Object.keys(state.event.state) : [])).slice(0, 200),
  );
  for (const name of reported) others.delete(name);
  return memoryPart(states, [
    { ...fieldOf(trace, 'state'), brokenOn: rivalLeaders(states) },
    ...kept,
    ...[...others].slice(0, mostOthers).map((key) => fieldOf(trace, key, key)),
  ]);
}

function diskTable(states: readonly LaneState[], kept: readonly Field[]): Part {
  const logs = states.map((state) => ('event' in state ? logEndInWords(state.event.ledger?.disk) : null));
  const logRow = { name: 'log ends with', cells: logs.map((log) => ({ text: log ?? '' })) };
  const { title, rows } = diskPart(states, kept);
  return { title, rows: logs.some((log) => log !== null) ? [...rows, logRow] : rows };
}

const fieldOf = (trace: Trace, key: string, name = spelt(trace, key)): Field => ({
  key,
  name: inLine(name, 24),
  text: (value) => valueInLine(trace, value, 40),
  isUnsaved: () => false,
});

const withUnsavedMark = (field: Field): Field => ({
  ...field,
  isUnsaved: (event) => unsaved(event)[field.key === 'votedFor' ? 'vote' : 'term'],
});

type Counted = ReturnType<typeof votesByEvent>;

function votesTable(states: readonly LaneState[], counted: Counted, byJudge: boolean): Part {
  const terms = new Set(states.flatMap((state) => ('event' in state ? [nodeStateOf(state.event).term] : [])));
  const which = terms.size === 1 ? `in term ${[...terms][0] ?? '–'}` : 'in each node’s own term';
  const cells = (side: 'given' | 'held'): StateCell[] =>
    states.map((state) => {
      if (!('event' in state)) return { text: '' };
      const votes = counted.get(state.event)![side];
      const then = state.earlier ? counted.get(state.earlier)![side] : [];
      const changed = state.acted && votes.join() !== then.join();
      return { text: enumerated(votes) || 'none', changed, broken: side === 'given' && votes.length > 1 };
    });
  return {
    title: `Votes ${which}, ${byJudge ? 'counted by the judge' : 'based on messages'}`,
    rows: [
      { name: 'given to', cells: cells('given') },
      { name: 'received from', cells: cells('held') },
    ],
  };
}

function timersTable(states: readonly LaneState[]): Part {
  const due = (timers: readonly number[] | undefined): string =>
    timers && timers.length > 0 ? `${enumerated(timers.slice(0, 3))}${timers.length > 3 ? ' …' : ''} ms` : 'none';
  return {
    title: 'Timers',
    rows: [
      {
        name: 'due at',
        cells: states.map((state): StateCell => {
          if (state.kind !== 'up') return { text: '' };
          const text = due(state.event.timers);
          return { text, changed: state.acted && state.earlier !== undefined && text !== due(state.earlier.timers) };
        }),
      },
    ],
  };
}
