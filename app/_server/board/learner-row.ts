/** A learner's row on a cohort's board. Points and lateness come from the same grades as the gradebook's. Pure. */
import { isPasted } from '#content/attempt/arrival.ts';
import { totalOf } from '#content/course/points.ts';
import type { Measured } from '#content/course/measure.ts';
import { remembered } from '#content/course/remembered.ts';
import { kataOf, type Syllabus } from '#content/course/syllabus.ts';
import type { KataStages } from '#content/kata-files/read-stages.ts';
import { isWhole } from '#content/standing/evidence.ts';
import type { RequirementStanding } from '#content/standing/standing.ts';
import type { TryInLanguage } from '#content/trouble/rule-language.ts';
import { stageReached, type StageReached } from '#content/trouble/stage-reached.ts';
import type { StuckWords } from '#content/trouble/stuck-words.ts';
import type { Stuck } from '#content/trouble/stuck.ts';
import type { BoardCell, BoardWork } from './board.ts';

export interface RowTerms {
  syllabus: Syllabus;
  stages: KataStages;
  /** Says why the learner is stuck. */
  wordsOf: (stuck: Stuck) => StuckWords;
}

export function workOf(learner: Measured, { syllabus, stages, wordsOf }: RowTerms): BoardWork {
  const { grades } = learner;
  const cells = learner.standings.map((standing): BoardCell => {
    const kata = kataOf(standing.requirement);
    const cell = {
      ...cellOf(standing, triesAt(kata, learner), learner.work),
      stage: stageIn(standing, learner, stages),
    };
    const grade = grades.find((one) => one.kata === kata);
    if (grade === undefined) return cell;
    cell.lateness = grade.lateness;
    if (cell.state === 'met' && grade.state !== 'met')
      cell.state = grade.state === 'in-review' ? 'in-review' : 'partly';
    return cell;
  });
  return {
    cells,
    met: cells.slice(0, syllabus.requirements.length).filter(({ state }) => state === 'met').length,
    points: totalOf(grades),
    seenMs: learner.seenAt?.getTime() ?? null,
    stuck: learner.stuck.map(wordsOf),
  };
}

/** Once a requirement is met, practising its kata again moves nobody back. */
export function stageIn(
  { requirement, state }: RequirementStanding,
  learner: Measured,
  stages: KataStages,
): StageReached {
  const kata = kataOf(requirement);
  const today = kata && stages.get(kata);
  if (!today) return null;
  return state === 'met' ? 'passed' : stageReached(triesAt(kata, learner), today);
}

type Tries = readonly TryInLanguage[];
type Work = Measured['work'];

const cellOf = remembered((standing: RequirementStanding, tries: Tries, work: Work): Omit<BoardCell, 'stage'> => {
  const { state, have, need, evidence } = standing;
  const best = evidence[0]?.counting.kind === 'counts' && isWhole(evidence[0]) ? evidence[0] : null;
  return {
    state,
    have,
    need,
    bestMs: best?.kind === 'attempt' ? best.submission.usedMs : best?.kind === 'analysis' ? best.usedMs : null,
    tries: textsFor(standing, work) ?? tries.length,
    pasted: best?.kind === 'attempt' && isPasted(best.submission.pastedPercent),
    lateness: 'not-late',
  };
});

/** How many texts the learner submitted for a requirement. Null if it asks for code. */
function textsFor({ requirement: { demand, katas } }: RequirementStanding, work: Work): number | null {
  const kind = demand === 'explanations' ? 'explanation' : demand === 'two-analyses' ? 'analysis' : null;
  return kind && work.filter((item) => item.kind === kind && katas.includes(item.kata)).length;
}

const noTries: Tries = [];

export const triesAt = (kata: string | null, { katas }: Measured): Tries =>
  katas.find((tried) => tried.kata === kata)?.tries ?? noTries;
