/** Sums up what a learner has submitted towards a requirement, for the board and the matrix. Pure. */
import { isPasted } from '#content/attempt/arrival.ts';
import type { Activity, Tried } from '#content/course/measure.ts';
import { remembered } from '#content/course/remembered.ts';
import { kataOf } from '#content/course/requirements.ts';
import { isWhole } from '#content/standing/evidence.ts';
import type { RequirementStanding } from '#content/standing/standing.ts';
import type { Effort } from './board.ts';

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

const noTries: Tries = [];

export const triesAt = (kata: string | null, { katas }: Activity): Tries =>
  katas.find((tried) => tried.kata === kata)?.tries ?? noTries;
