/** An error in the code for a later stage must not break an earlier one, only because its schedule ran that code. */
import type { Program } from '#contract/judge/judge-session.ts';
import type { Steps } from '../check/steps.ts';
import { playOnce } from './scenario/playing.ts';
import type { Scheduled } from './scenario/schedules.ts';
import { tallyLog } from './world/log.ts';
import type { Subject } from './world/subject.ts';

/** The id of the stage without which this schedule no longer crashes, if there is one: see `Plan.without`. */
export function* stageBehindCrash(
  played: { program: Program; subject: Subject },
  { play, seed }: Scheduled,
): Steps<string | undefined> {
  for (const [stage, plainer] of play.without()) {
    const outcome = yield* playOnce(played, plainer, seed, tallyLog(played.subject.meter));
    if (outcome.kind === 'played') return stage;
  }
  return undefined;
}
