/** The viewer's state tables, with a column per node: memory, disk, counted votes and timers. */
import type { Trace } from '#contract/verdict/trace.ts';
import { absence, lanesOf, type LaneState, laneStatesOf } from '#content/words/lane-states.ts';
import { inLine, isObject, member, sameValue } from '#content/words/reading.ts';
import type { Scene } from '#content/words/scene.ts';
import type { PartsReader, StateCell } from '#content/words/state-view.ts';
import { spelt, valueInLine } from '#content/words/spelling.ts';
import { logEndInWords } from './logs.ts';
import { electionNotes } from './notes.ts';
import { rivalLeaders } from './rivals.ts';
import { diskOf, unsaved } from './standing.ts';
import { type Part, timersTable, votesTable } from './state-parts.ts';
import { votesByEvent } from './votes.ts';

/** What the contract asks a node to report, in the order of the table. */
const persistent = ['currentTerm', 'votedFor'] as const;
const expected = ['state', ...persistent] as const;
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
  return (index) => {
    const states = statesAfter(index);
    const votes = votesTable(states, counted, byJudge);
    const parts = [
      memoryPart(trace, states),
      ...(hasDisks ? [diskPart(trace, states)] : []),
      votes,
      ...(hasTimers ? [timersTable(states)] : []),
    ];
    return { parts: parts.map((part) => ({ ...part, columns })), notes: electionNotes(scene, states, counted, index) };
  };
}

function memoryPart(trace: Trace, states: readonly LaneState[]): Part {
  const leaders = rivalLeaders(states);
  const others = new Set(
    states.flatMap((state) => ('event' in state ? Object.keys(state.event.state) : [])).slice(0, 200),
  );
  for (const name of expected) others.delete(name);
  return {
    title: 'Memory',
    rows: [...expected, ...[...others].slice(0, mostOthers)].map((name) => ({
      name: inLine(others.has(name) ? name : spelt(trace, name), 24),
      cells: states.map((state): StateCell => {
        if (state.kind !== 'up') return { text: name === 'state' ? absence[state.kind] : '' };
        const { event, earlier, acted } = state;
        const [now, then] = [event.state[name], earlier?.state[name]];
        return {
          text: valueInLine(trace, now, 40),
          changed: acted && earlier !== undefined && !sameValue(now, then),
          odd: isUnsaved(state, name),
          broken: name === 'state' && leaders.includes(state.lane),
        };
      }),
    })),
  };
}

function diskPart(trace: Trace, states: readonly LaneState[]): Part {
  const logs = states.map((state) => ('event' in state ? logEndInWords(state.event.ledger?.disk) : null));
  const logRow = { name: 'log ends with', cells: logs.map((log) => ({ text: log ?? '' })) };
  const rows = persistent.map((name) => ({
    name: spelt(trace, name),
    cells: states.map((state): StateCell => {
      if (!('event' in state)) return { text: '' };
      const { event, earlier, acted } = state;
      const [now, then] = [saved(trace, event.ledger?.disk, name), earlier && saved(trace, earlier.ledger?.disk, name)];
      return { text: now, changed: acted && then !== undefined && now !== then, odd: isUnsaved(state, name) };
    }),
  }));
  return { title: 'Disk', rows: logs.some((log) => log !== null) ? [...rows, logRow] : rows };
}

const saved = (trace: Trace, disk: unknown, name: string): string =>
  isObject(disk) ? valueInLine(trace, member(disk, name), 40) : 'empty';

const isUnsaved = (state: LaneState, name: string): boolean =>
  state.kind === 'up' &&
  ((name === 'votedFor' && unsaved(state.event).vote) || (name === 'currentTerm' && unsaved(state.event).term));
