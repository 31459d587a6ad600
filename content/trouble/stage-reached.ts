/** The stage that a learner has reached: the one to work on next. Every page for instructors uses this definition. Pure. */
import type { Try } from './stuck.ts';

/** An index into today's stages of the kata. Null if no verdict tells. */
export type StageReached = number | 'passed' | null;

type Stages = readonly { id: string }[];

/**
 * Follows the latest try that passed or has stages, so a syntax error moves nobody. A try of a part says little about
 * the rest, and only stands in until one of the whole kata does. `tries` are oldest first.
 */
export function stageReached(tries: readonly Try[], today: Stages): StageReached {
  const tells = ({ outcome, stages }: Try): boolean => outcome === 'passed' || Boolean(stages);
  const last = tries.findLast((one) => tells(one) && !one.isPart) ?? tries.findLast(tells);
  if (last === undefined) return null;
  return last.outcome === 'passed' && !last.isPart ? 'passed' : stageAt(last, today);
}

/** Places one verdict among today's stages. It may list fewer, if it is older or of a part. */
export function stageAt({ stages = [] }: Pick<Try, 'stages'>, today: Stages): number | null {
  const outcomes = today.map(({ id }) => stages.find((stage) => stage.id === id)?.outcome);
  const obstacle = outcomes.findIndex((outcome) => outcome === 'broken' || outcome === 'not-started');
  // If this stage has since been split, as payments' handler was, any of its pieces may be the broken one.
  if (outcomes[obstacle] === 'broken') return obstacle > 0 && outcomes[obstacle - 1] === undefined ? null : obstacle;
  if (obstacle !== -1) return outcomes.lastIndexOf('held', obstacle) + 1;
  const next = outcomes.findIndex((outcome) => outcome !== 'held');
  return next > 0 ? next : null;
}
