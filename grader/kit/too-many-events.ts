/** Explains why a program reached a ceiling on events. */
import type { Crash, Program } from '#contract/judge/judge-session.ts';
import type { Steps } from '../check/steps.ts';
import { Census } from '../sim/world/census.ts';
import { playOnce } from './scenario/playing.ts';
import type { Scheduled } from './scenario/schedules.ts';
import { tallyLog } from './world/log.ts';
import type { Subject } from './world/subject.ts';

export interface CeilingReached {
  ceiling: number;
  per: 'execution' | 'verdict';
  /** The schedule that had the most events. */
  busiest: Scheduled;
}

/** Plays the busiest schedule once more, to name the timer or call that made most of its events. */
export function* tooManyEvents(
  played: { program: Program; subject: Subject },
  { ceiling, per, busiest }: CeilingReached,
): Steps<Crash> {
  const { program, subject } = played;
  const census = (subject.census = new Census(program));
  // Behind the program protocol, a call has a line only while the judge listens.
  program.listen(true);
  yield* playOnce(played, busiest.play, busiest.seed, tallyLog(subject.meter));
  program.listen(false);
  subject.census = null;
  return { kind: 'crashed', error: 'Too many events', tooManyEvents: { ceiling, per, ...census.busiest() } };
}
