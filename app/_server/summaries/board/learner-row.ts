/** A learner's row on a cohort's board. It shows the same grades as the gradebook. Pure. */
import { examWords } from '#content/course/exam-words.ts';
import type { Grade } from '#content/course/grade.ts';
import { triesAt, type Measured } from '#content/course/measure.ts';
import { totalOf } from '#content/course/points.ts';
import type { StageNames } from '#content/kata-files/material.ts';
import { passesThatCount } from '#content/standing/evidence.ts';
import { stageReached, type StageReached } from '#content/trouble/stage-reached.ts';
import { stuckWords } from '#content/trouble/stuck-words.ts';
import type { KnownKatas } from '#domain/kata/known-katas.ts';
import type { TitleOfRule } from '#server/work/submission/rule-titles.ts';
import type { BoardCell, BoardColumn, BoardWork } from './board.ts';

/** Enough for a former member, whose grades may rest on work that they no longer share, and one who shares only exams. */
export const gradesOnlyOf = (grades: readonly Grade[], columns: readonly BoardColumn[]): BoardWork => ({
  cells: grades.map(cellOf),
  met: grades.filter(({ state }, index) => state === 'met' && columns[index]!.counts).length,
  points: totalOf(grades),
  seenMs: null,
  stuck: [],
  behind: null,
});

/** `nameOf` names a rule within a sentence. */
export function workOf(
  learner: Measured,
  behind: string | null,
  columns: readonly BoardColumn[],
  katas: KnownKatas,
  nameOf: TitleOfRule,
): BoardWork {
  const nameRule = (kata: string, rule: string): string => nameOf(kata, rule, triesAt(kata, learner).at(-1)?.language);
  return {
    ...gradesOnlyOf(learner.grades, columns),
    seenMs: learner.seenAt?.getTime() ?? null,
    stuck: learner.stuck.map((stuck) => stuckWords(stuck, katas.titleOf, nameRule)),
    behind,
  };
}

function cellOf(grade: Grade): BoardCell {
  const { state, points, adjusted, missing, lateness, outside, hidden } = grade;
  const exam = grade.exam && { words: examWords(grade.exam, grade), hasPoints: points > 0 || !grade.pending };
  return { state, points, adjusted, missing, lateness, outside, hidden, exam };
}

/** Once a kata has all the passes that it asks for, practising it again moves nobody back. */
export function stageIn(kata: string, learner: Measured, today: StageNames): StageReached {
  const own = learner.grades.filter((one) => one.kata === kata);
  const isPassed =
    own.length > 0 ? own.some(({ state }) => state !== 'open') : passesThatCount(learner.work, kata).length > 0;
  return isPassed ? 'passed' : stageReached(triesAt(kata, learner), today);
}
