/** Reads an election's cluster from a counterexample's data. */
import { count, time, worldFromData } from '#content/families/cluster/world/world-data.ts';
import type { Entry, Range } from '#grader/kit/world/schedule-data.ts';
import type { WorldSchedule } from '#grader/sim/world/schedule.ts';
import type { RaftDisk } from './protocol.ts';

/** This leaves room above every schedule of the suite, and keeps correct nodes below the world's limit on events. */
const clusterMsMax = 20_000;
const countOrNone: Range = [-1, count[1]];

/** `entries` are those after the head, without the scripted peers' messages. */
export const readWorld = (head: Entry, entries: readonly Entry[]): WorldSchedule<RaftDisk> =>
  worldFromData(head, entries, { readDisk, lengthMsMax: head.boolean('scripted') ? time[1] : clusterMsMax });

const readDisk = (entry: Entry): RaftDisk => ({
  term: entry.integer('term', count),
  vote: entry.integer('vote', countOrNone),
  log: entry.integers('log', count, [0, 10_000]),
});
