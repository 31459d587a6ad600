/** What this kata's schedules add to the world's, and how a counterexample stores them. */
import type { ClusterSchedule } from '#content/families/cluster/world/recording.ts';
import { count, worldAsData, worldFromData } from '#content/families/cluster/world/world-data.ts';
import type { ScheduleEntry } from '#contract/verdict/verdict.ts';
import { atMost, cannotReplay, type Entry, type Range } from '#grader/kit/world/schedule-data.ts';
import type { Persistent } from '../api.d.ts';
import { commandOf, startsWith } from './logs.ts';

/**
 * Something that the judge tries. An election makes the first of its `nodes` leader that can win among them, and a
 * proposal or a tick goes to each that leads. If none fits at that moment, nothing happens.
 */
export type Action = { at: number; nodes: number[] } & (
  | { kind: 'elect' }
  /** With `again`, the client repeats the last command. */
  | { kind: 'propose'; again?: boolean }
  /** A stand-in starts `back` entries earlier than it would, or later if that is negative. It sends at `most` so many. */
  | { kind: 'tick'; back?: number; most?: number }
);

export type LogSchedule = ClusterSchedule<Persistent, Action>;

/** The usual delay of a message. A tick leaves time for a request and its reply. */
export const delayMs = 10;
export const tickMs = 30;
/** More than any calm takes. */
export const calmMs = 15_000;

/** A disk that an earlier life left, given its entries' terms. */
export const diskOf = (currentTerm: number, terms: readonly number[]): Persistent => ({
  currentTerm,
  log: terms.map((term, nth) => ({ term, command: commandOf(nth) })),
});

export const asData = ({ world, actions, standIns }: LogSchedule): ScheduleEntry[] =>
  worldAsData(world, {
    head: { standIns: [...standIns] },
    disk: ({ currentTerm, log }) => ({ term: currentTerm, log: log.map(({ term }) => term) }),
    entries: actions,
  });

const isAction = ({ kind }: Entry): boolean => ['elect', 'propose', 'tick'].includes(kind);

/** Null unless the first entry describes a world. Refuses a schedule that a right replica could fail. */
export function fromData([head, ...rest]: readonly Entry[]): LogSchedule | null {
  if (head?.kind !== 'world') return null;
  const others = rest.filter((entry) => !isAction(entry));
  const world = worldFromData(head, others, { readDisk, lengthMsMax: 2 * calmMs });
  const { ids, disks, faults, calmAt } = world;
  head.number('delayMs', [delayMs, delayMs]);
  if (faults.some(({ at }) => at > calmAt)) cannotReplay('a fault strikes after calmAt');
  const logs = disks.map((disk) => disk?.log ?? []).sort((a, b) => b.length - a.length);
  if (!logs.every((log) => startsWith(logs[0]!, log))) cannotReplay('the logs on the first disks conflict');
  const actions = atMost(300, 'actions', rest.filter(isAction)).map((entry) => readAction(entry, world));
  const proposals = actions.flatMap(({ kind, nodes }) => (kind === 'propose' ? nodes : []));
  atMost(60, 'proposals', proposals);
  return { world, actions, standIns: readNodes(head, 'standIns', ids.length) };
}

function readDisk(entry: Entry): Persistent {
  const term = entry.integer('term', count);
  const terms = entry.integers('log', [1, term], [0, 100]);
  if (terms.some((one, index) => one < (terms[index - 1] ?? 0))) entry.refuse('the log’s terms fall');
  return diskOf(term, terms);
}

function readAction(entry: Entry, { ids, calmAt }: LogSchedule['world']): Action {
  const action = { at: entry.number('at', [0, calmAt]), nodes: readNodes(entry, 'nodes', ids.length) };
  const optional = (field: string, range: Range) => entry.has(field) && { [field]: entry.integer(field, range) };
  if (entry.kind === 'elect') return { kind: 'elect', ...action };
  if (entry.kind === 'tick')
    return { kind: 'tick', ...action, ...optional('back', [-100, 100]), ...optional('most', [0, 2]) };
  return { kind: 'propose', ...action, ...(entry.has('again') && { again: entry.boolean('again') }) };
}

function readNodes(entry: Entry, field: string, size: number): number[] {
  const nodes = entry.integers(field, [0, size - 1], [0, size]);
  return new Set(nodes).size === nodes.length ? nodes : entry.refuse(`${field} lists a node twice`);
}
