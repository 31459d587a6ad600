/**
 * A schedule that fails because of a later stage has not tested its own. Otherwise a program could gain a stage, and its
 * points, by adding a mistake.
 */
import type { Program } from '#contract/judge/judge-session.ts';
import type { Steps } from '../check/steps.ts';
import { playOnce } from './scenario/playing.ts';
import type { Scheduled } from './scenario/schedules.ts';
import type { Stage, StageSheet } from './stages.ts';
import { tallyLog } from './world/log.ts';
import type { Subject } from './world/subject.ts';

/**
 * This schedule without later stages, if it then breaks a stage that has held so far: see `Plan.without`.
 * `spoiler` is the index of the first stage that the schedule broke.
 */
export function* maskedBreach(
  played: { program: Program; subject: Subject; stages: readonly Stage[] },
  { play, seed }: Scheduled,
  spoiler: number,
  staging: StageSheet,
): Steps<Scheduled | undefined> {
  const plainers = play.without();
  for (const [nth, [removed, plainer]] of plainers.entries()) {
    // Skip a schedule that still runs the spoiling stage, unless no plainer schedule is left.
    if (played.stages.findIndex(({ id }) => id === removed) > spoiler && nth < plainers.length - 1) continue;
    const outcome = yield* playOnce(played, plainer, seed, tallyLog(played.subject.meter));
    if (outcome.kind === 'crashed') continue;
    const broken = staging.brokenBy(plainer, outcome.findings);
    if (broken.length === 0) return undefined;
    if (Math.min(...broken) < staging.firstBroken()) return { play: plainer, seed };
  }
  return undefined;
}
