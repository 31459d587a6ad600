/** A learner's row on a cohort's board. It shows the same grades as the gradebook. Pure. */
import { examWords } from '#content/course/exam-words.ts';
import type { Grade } from '#content/course/grade.ts';
import type { Measured } from '#content/course/measure.ts';
import { totalOf } from '#content/course/points.ts';
import type { KataStages } from '#content/kata-files/read-stages.ts';
import { passesThatCount } from '#content/standing/evidence.ts';
import { stageReached, type StageReached } from '#content/trouble/stage-reached.ts';
import { stuckWords } from '#content/trouble/stuck-words.ts';
import type { TitleOfRule } from '#server/work/submission/rule-titles.ts';
import type { BoardCell, BoardColumn, BoardWork, Effort } from './board.ts';
import { effortOf, triesAt } from './effort.ts';

interface RowTerms {
  columns: readonly BoardColumn[];
  stages: KataStages;
  /** Names a rule within a sentence. */
  nameOf: TitleOfRule;
}

export function workOf(learner: Measured, { columns, stages, nameOf }: RowTerms): BoardWork {
  const { grades, standings } = learner;
  const nameRule = (kata: string, rule: string): string => nameOf(kata, rule, triesAt(kata, learner).at(-1)?.language);
  return {
    cells: grades.map((grade, index) =>
      cellOf(grade, effortOf(standings[index]!, learner), stageIn(grade.kata, learner, stages)),
    ),
    met: countMet(grades, columns),
    points: totalOf(grades),
    seenMs: learner.seenAt?.getTime() ?? null,
    stuck: learner.stuck.map((stuck) => stuckWords(stuck, nameRule)),
  };
}

const noEffort: Effort = { have: 0, bestMs: null, tries: 0, pasted: false };

/** For a former member, whose grades may rest on work that they no longer share, and one who shares only exams. */
export const gradesOnlyOf = (grades: readonly Grade[], columns: readonly BoardColumn[]): BoardWork => ({
  cells: grades.map((grade) => cellOf(grade, noEffort, null)),
  met: countMet(grades, columns),
  points: totalOf(grades),
  seenMs: null,
  stuck: [],
});

function cellOf(grade: Grade, { have, bestMs, tries, pasted }: Effort, stage: StageReached): BoardCell {
  const { state, points, adjusted, missing, lateness, hidden } = grade;
  const cell = { state, points, adjusted, missing, lateness, hidden, have, bestMs, tries, pasted, stage };
  if (!grade.exam) return cell;
  const exam = { words: examWords(grade.exam, grade), hasPoints: points > 0 || !grade.pending };
  // A time or a stage may come from another attempt, and would pass for the exam's.
  return { ...cell, ...noEffort, tries, stage: null, exam };
}

const countMet = (grades: readonly Grade[], columns: readonly BoardColumn[]): number =>
  grades.filter(({ state }, index) => state === 'met' && columns[index]!.counts).length;

/** Once a kata has all the passes that it asks for, practising it again moves nobody back. */
export function stageIn(kata: string, learner: Measured, stages: KataStages): StageReached {
  const today = stages.get(kata);
  if (!today) return null;
  const grade = learner.grades.find((one) => one.kata === kata);
  const isPassed = grade ? grade.state !== 'open' : passesThatCount(learner.work, kata).length > 0;
  return isPassed ? 'passed' : stageReached(triesAt(kata, learner), today);
}
