/** What an attempt can do for a learner's points. It only reads their grade, and computes none. Pure. */
import { roundPoints } from '#content/course/points.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import { minuteMs } from '#contract/time-units.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import { earnsShare } from '#contract/verdict/stages.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { DateAt } from '#domain/work/access/own-courses.ts';
import type { OwnGrade } from '#server/cohorts/assignment/own-grade.ts';
import type { OpenPoints } from '#ui/attempt/mode-words.ts';
import { phaseOf, type PageAttempt } from '#ui/attempt/page-attempt.ts';

const isOpen = ({ clock }: OwnGrade): boolean => clock !== 'needless';

/** Whether the learner's ordinary work can still raise the points. */
export const canRise = ({ points, outOf, late, followsWork }: OwnGrade): boolean =>
  followsWork && (late ? roundPoints(late.onTime + late.gained) : points) < outOf;

/** Whether an argument in an attempt of this mode could raise the points. Without a clock, only its marks can. */
export const argumentEarns = (grade: OwnGrade, mode: Mode | undefined): boolean =>
  canRise(grade) && (grade.untimed ? grade.marked !== undefined : mode !== 'practice');

export function openPointsOf(grades: readonly OwnGrade[]): OpenPoints {
  const open = grades.filter(isOpen);
  if (open.length === 0) return grades.some(({ exam }) => exam) ? 'exam' : 'none';
  const timed = open.filter(({ untimed }) => !untimed);
  if (timed.length === 0) return 'untimed';
  if (timed.every(({ missing }) => missing[0] === 'from-memory')) return 'from-memory';
  return timed.some(({ shares }) => shares !== null) ? 'shares' : 'whole';
}

/** An attempt from memory may be judged on only a part of its kata. */
const isInPart = (kata: Pick<Kata, 'fromMemory'>, mode: Mode): boolean =>
  mode === 'from-memory' && Boolean(kata.fromMemory);

/** The gravest limit whose minute a clock would start before and end after. */
export function limitPassed(grade: OwnGrade, startMs: number, endMs: number): 'close' | 'due time' | null {
  if (!isOpen(grade)) return null;
  const passes = (date: DateAt | null) =>
    date !== null && startMs < date.atMs + minuteMs && endMs > date.atMs + minuteMs;
  if (passes(grade.closes)) return 'close';
  return grade.lateness === 'not-late' && passes(grade.due) ? 'due time' : null;
}

/** What the attempt is about. */
export interface Subject {
  kata: Pick<Kata, 'fromMemory'>;
  /** The ids of the cohorts in which its incident earns no points. */
  withoutPoints?: readonly string[];
}

/** Why this attempt earns nothing, or less than a learner would expect. Null if there is no such reason. */
export function cautionFor(
  grade: OwnGrade,
  attempt: Pick<PageAttempt, 'mode' | 'state' | 'startedAt' | 'deadlineAt'>,
  { kata, withoutPoints }: Subject,
): string | null {
  const { mode, startedAt, deadlineAt } = attempt;
  if (grade.exemption) return null;
  if (grade.exam) return 'This attempt isn’t the exam.';
  if (grade.adjustedPoints !== null) return 'An instructor set your points, so further work doesn’t change them.';
  if (!canRise(grade)) return null;
  if (deadlineAt === null && !grade.untimed) return 'Practice earns no points.';
  if (withoutPoints?.includes(grade.cohortId)) return 'This incident earns no points.';
  if (grade.untimed || deadlineAt === null) {
    if (grade.phase === 'early') return 'Work that you submit before the opening earns no points.';
    return isInPart(kata, mode) ? 'From memory, you write only a part, which earns no points.' : null;
  }
  if (phaseOf(attempt) !== 'open') return 'Work after the time limit earns no points.';
  if (startedAt < (grade.opens?.atMs ?? 0)) return 'This attempt began before the opening, so it earns no points.';
  const limit = limitPassed(grade, startedAt, deadlineAt);
  if (limit !== null) return `The clock runs past the ${limit}.`;
  const lacksShares = grade.shares !== null && grade.shares.held < grade.shares.stages;
  return lacksShares && isInPart(kata, mode) ? 'From memory, stages earn no shares.' : null;
}

/** Whether a verdict may have raised the points, so that the page must ask for them again. */
export function mayRaise(grades: readonly OwnGrade[], mode: Mode | undefined, verdict: Verdict): boolean {
  const earned = stagesOf(verdict).filter(earnsShare).length;
  return grades
    .filter(({ untimed }) => untimed || mode !== 'practice')
    .filter(
      (grade) =>
        isOpen(grade) ||
        (grade.untimed && grade.phase === 'early') ||
        (grade.exam?.state === 'running' && !grade.exam.isResit),
    )
    .some(
      ({ shares, exam }) =>
        verdict.kind === 'passed' || ((exam?.byStages ?? shares !== null) && earned > (shares?.held ?? 0)),
    );
}
