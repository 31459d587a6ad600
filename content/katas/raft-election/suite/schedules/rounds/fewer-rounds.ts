/**
 * Rounds shrink before they are written out. Afterwards each message has a fixed time, which fits only if all the
 * earlier timeouts stay as they were.
 */
import type { Turn } from '../../books/book-entries.ts';
import type { RaftSchedule } from '../schedule.ts';

const lengthsTried = [1, 2, 3, 4, 16];

/** The schedule with only the last rounds that had begun in `happened`, the fewest first. */
export function* fewerRounds(schedule: RaftSchedule, happened: readonly Turn[]): Generator<RaftSchedule> {
  const { peers } = schedule;
  if (peers.kind !== 'cued') return;
  const begun = peers.rounds.slice(1, 1 + happened.filter(({ election }) => election).length);
  for (const length of lengthsTried)
    if (length < begun.length) yield { ...schedule, peers: { kind: 'cued', rounds: [[], ...begun.slice(-length)] } };
}
