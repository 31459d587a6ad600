/** Sums up what a learner has submitted towards a requirement, for the matrix. Pure. */
import { isPasted } from '#content/attempt/arrival.ts';
import { triesAt, type Activity, type Tried } from '#content/course/measure.ts';
import { remembered } from '#content/course/remembered.ts';
import { kataOf } from '#content/course/requirements.ts';
import { isWhole } from '#content/standing/evidence.ts';
import type { RequirementStanding } from '#content/standing/standing.ts';

export interface Effort {
  /** How many passes or texts count. */
  have: number;
  /** The fastest time that counts, in ms. Null if none counts, and for work written outside an attempt. */
  bestMs: number | null;
  /** The number of judged submissions and submitted texts. */
  tries: number;
  /** Whether the fastest one's text arrived in a single paste. */
  pasted: boolean;
}

type Tries = Tried['tries'];
type Work = Activity['work'];

export const effortOf = (standing: RequirementStanding, learner: Activity): Effort =>
  summed(standing, triesAt(kataOf(standing.requirement), learner), learner.work);

const summed = remembered((standing: RequirementStanding, tries: Tries, work: Work): Effort => {
  const { have, evidence } = standing;
  const best = evidence[0]?.counting.kind === 'counts' && isWhole(evidence[0]) ? evidence[0] : null;
  return {
    have,
    bestMs: best?.kind === 'attempt' ? best.submission.usedMs : best?.kind === 'analysis' ? best.usedMs : null,
    tries: textsFor(standing, work) ?? tries.length,
    pasted: best?.kind === 'attempt' && isPasted(best.submission.pastedPercent),
  };
});

/** How many texts the learner submitted for a requirement. Null if it asks for code. */
function textsFor({ requirement: { demand, katas } }: RequirementStanding, work: Work): number | null {
  const kind = demand === 'explanations' ? 'explanation' : demand === 'two-analyses' ? 'analysis' : null;
  return kind && work.filter((item) => item.kind === kind && katas.includes(item.kata)).length;
}
