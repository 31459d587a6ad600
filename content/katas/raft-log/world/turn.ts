/** What the world records about one event, and how a sentence names its parts. */
import type { TurnOf } from '#content/families/cluster/world/recording.ts';
import { inLine } from '#content/words/reading.ts';
import { inMilliseconds } from '#content/words/time.ts';
import { Citation } from '#grader/check/finding.ts';
import type { Flight } from '#grader/sim/world/schedule.ts';
import type { Entry, Message, Persistent, Replica } from '../api.d.ts';

/** The fields that a replica reports. */
export type Memory = Pick<Replica, 'currentTerm' | 'state' | 'log' | 'commitIndex'>;
export type Sent = Flight<Message, Persistent>;
export type Turn = TurnOf<Message, Persistent, Memory>;

export const emptyDisk: Persistent = { currentTerm: 0, log: [] };

/** "at 168 ms". `by` is what broke a rule: a message, a saved state, or the turn if its handler left things wrong. */
export const when = ({ event, at }: Turn, by?: Sent | Persistent | Turn): Citation =>
  new Citation(event, `at ${inMilliseconds(at)}`, by);

/** "“a” of term 1". */
export const named = (entry: Entry | undefined): string =>
  entry ? `“${inLine(entry.command, 12)}” of term ${entry.term}` : 'nothing';
