/** What this kata's schedules add to the world's, and how a counterexample stores them. */
import type { ClusterSchedule } from '#content/families/cluster/world/recording.ts';
import { scheduleAsData, scheduleFromData } from '#content/families/cluster/world/schedule-data.ts';
import { count } from '#content/families/cluster/world/world-data.ts';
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

/** A disk that an earlier life left, given its entries' terms. */
export const diskOf = (currentTerm: number, terms: readonly number[]): Persistent => ({
  currentTerm,
  log: terms.map((term, nth) => ({ term, command: commandOf(nth) })),
});

export const asData = (schedule: LogSchedule): ScheduleEntry[] =>
  scheduleAsData(schedule, ({ currentTerm, log }) => ({ term: currentTerm, log: log.map(({ term }) => term) }));

/** Null unless the first entry describes a world. Refuses a schedule that a right replica could fail. */
export function fromData(entries: readonly Entry[]): LogSchedule | null {
  const schedule = scheduleFromData(entries, { kinds: ['elect', 'propose', 'tick'], delayMs, readDisk, readAction });
  if (!schedule) return null;
  const logs = schedule.world.disks.map((disk) => disk?.log ?? []).sort((a, b) => b.length - a.length);
  if (!logs.every((log) => startsWith(logs[0]!, log))) cannotReplay('the logs on the first disks conflict');
  const proposals = schedule.actions.filter(({ kind }) => kind === 'propose');
  atMost(60, 'proposals', proposals);
  return schedule;
}

function readDisk(entry: Entry): Persistent {
  const term = entry.integer('term', count);
  const terms = entry.integers('log', [1, term], [0, 100]);
  if (terms.some((one, index) => one < (terms[index - 1] ?? 0))) entry.refuse('the log’s terms fall');
  return diskOf(term, terms);
}

function readAction(entry: Entry, action: Pick<Action, 'at' | 'nodes'>): Action {
  const optional = (field: string, range: Range) => entry.has(field) && { [field]: entry.integer(field, range) };
  if (entry.kind === 'elect') return { kind: 'elect', ...action };
  if (entry.kind === 'tick')
    return { kind: 'tick', ...action, ...optional('back', [-100, 100]), ...optional('most', [0, 2]) };
  return { kind: 'propose', ...action, ...(entry.has('again') && { again: entry.boolean('again') }) };
}
