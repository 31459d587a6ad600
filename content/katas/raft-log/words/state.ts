/** The replicas after an event: their logs as boxes, and their memory and disks as tables. */
import { cutInWords } from '#content/families/cluster/words/network.ts';
import { diskPart, type Field, memoryPart, messageParts } from '#content/families/cluster/words/state.ts';
import { nodesInWords } from '#content/families/cluster/words/table.ts';
import { lanesOf, type LaneState, laneStatesOf } from '#content/words/lanes.ts';
import { inLine, member, numberIn, sameValue } from '#content/words/reading.ts';
import type { Scene } from '#content/words/scene.ts';
import { spelt, valueInLine } from '#content/words/spelling.ts';
import type { PartsReader } from '#content/words/tables.ts';
import type { LogRow, Logs } from '#contract/verdict/logs.ts';
import { entryIn, isStandIn, logInShort, replicaIn, shared } from './replica.ts';

export function logsOf(scene: Scene): (index: number) => Logs {
  const { events } = scene.trace;
  const statesAfter = laneStatesOf(scene);
  const room = Math.max(...events.map(({ state }) => replicaIn(state).log.length));
  const harm = events.findIndex(({ ledger }) => ledger?.lost);
  const lost = events[harm]?.ledger?.lost;
  return (index) => ({
    rows: statesAfter(index).map((state) => rowOf(scene.names.head(state.lane), state)),
    room,
    lost: lost && index >= harm ? { ...entryIn(lost), index: numberIn(lost, 'index') ?? 0 } : undefined,
  });
}

function rowOf(name: string, state: LaneState): LogRow {
  if (!('event' in state)) return { name, status: '', entries: [], commitIndex: null };
  const { kind, event, acted } = state;
  const disk = replicaIn(event.ledger?.disk).log;
  if (kind === 'down') return { name, status: 'down, on disk:', entries: disk, commitIndex: null, acted };
  const { role, term, log, commit } = replicaIn(event.state);
  const status = `${role}, term ${inLine(term, 5)}`;
  return { name, status, entries: log, commitIndex: commit, leads: role === 'leader', acted, saved: shared(log, disk) };
}

export function logState(scene: Scene): PartsReader {
  const { trace, names } = scene;
  const statesAfter = laneStatesOf(scene);
  const columns = lanesOf(trace).map(names.head);
  const standIns = lanesOf(trace).filter((lane) => isStandIn(trace, lane));
  const whose = `The judge runs its own replica on ${nodesInWords(names, standIns)}, not your code.`;
  const text = (value: unknown): string => (Array.isArray(value) ? logInShort(value) : valueInLine(trace, value, 12));
  const field = (key: string): Field => ({
    key,
    name: spelt(trace, key),
    text,
    isUnsaved: ({ state, ledger }) => !sameValue(state[key], member(ledger?.disk, key) ?? state[key]),
  });
  return (index) => {
    const states = statesAfter(index);
    const memory = memoryPart(states, ['state', 'currentTerm', 'commitIndex'].map(field));
    const disk = diskPart(states, ['currentTerm', 'log'].map(field));
    const nodes = [memory, disk].map((part) => ({ ...part, columns }));
    const notes = [standIns.length > 0 ? whose : null, cutInWords(trace, names, trace.events[index]?.at ?? 0)];
    return { parts: [...nodes, ...messageParts(scene, index, text)], notes: notes.filter((note) => note !== null) };
  };
}
