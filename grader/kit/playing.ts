/** Playing one schedule, in the usual way and under observation. */
import type { Steps } from '../check/steps.ts';
import type { Guest, Sights } from '../../contract/judge-session.ts';
import type { Trace } from '../../contract/trace.ts';
import { type Log, tallyLog } from './log.ts';
import type { Outcome, Play } from './scenario.ts';
import type { Subject } from './subject.ts';

interface Played {
  guest: Guest;
  subject: Subject;
}

/** Plays a schedule with the virtual randomness and dates it always has, so that nothing depends on what was played before. */
export function playOnce({ guest, subject }: Played, play: Play, seed: number, log: Log): Steps<Outcome> {
  guest.reseed(seed);
  return play.attempt(subject, log);
}

/** Observing an execution takes memory for each message: of a flood, the details are not worth it. */
export const mayBeObserved = ({ events }: Trace): boolean => events.length <= 5_000;

/** The same once more, with a record of which code did what, when timers are due, and what was printed. Only what is shown is played like this. */
export function* playedClosely(
  { guest, subject }: Played,
  play: Play,
  seed: number,
): Steps<{ outcome: Outcome; sights: Sights }> {
  const sights: Sights = new Map();
  subject.sights = sights;
  guest.listen(true);
  const outcome = yield* playOnce({ guest, subject }, play, seed, tallyLog());
  guest.listen(false);
  subject.sights = null;
  return { outcome, sights };
}
