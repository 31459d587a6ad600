/** What the start page offers first. Pure. */
import { openPointsOf } from '#app/(learn)/_course/open-points.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { AttemptRow } from '#domain/work/history/attempts.ts';
import type { OwnGrade } from '#server/cohorts/assignment/own-grade.ts';
import type { Asked } from './asked.ts';

/** Practice until a first pass or until points are nearly due, then the clock that earns them. */
export function firstMode(
  asked: Mode | null,
  attempts: readonly Pick<AttemptRow, 'passed'>[],
  grades: readonly OwnGrade[] = [],
): Mode {
  if (asked !== null) return asked;
  // A clock would look like the exam.
  if (openPointsOf(grades) === 'exam') return 'practice';
  if (openPointsOf(grades) === 'untimed') return 'practice';
  if (openPointsOf(grades) === 'from-memory') return 'from-memory';
  return attempts.some(({ passed }) => passed !== null) || isUrgent(grades) ? 'timed' : 'practice';
}

/** Whether points that need a clock are nearly due. */
export const isUrgent = (grades: readonly OwnGrade[]): boolean =>
  grades.some(({ clock, untimed }) => clock === 'urgent' && !untimed);

/** The language last used, unless it is not among the `best` for the learner's points. */
export const usualLanguage = (last: Language | null, best: readonly Language[]): Language =>
  best.find((one) => one === last) ?? best[0]!;

const freshMs = 10 * minuteMs;

/**
 * A learner whose attempt has only just ended wants its verdict. One who comes back later wants the task, and so does
 * one who saw their pass and then pressed Finish.
 */
export function hasFreshVerdict(
  last: Pick<AttemptRow, 'state' | 'submissions' | 'passed' | 'examKind'> | undefined,
  at: Date,
): boolean {
  if (last === undefined) return false;
  if (last.state.kind !== 'ended') return true;
  const { end, endedAt } = last.state;
  if (end === 'handed-in' && !last.examKind && last.passed && last.passed.at < endedAt) return false;
  return last.submissions > 0 && at.getTime() - endedAt.getTime() < freshMs;
}

interface Arrival {
  attempts: readonly Pick<AttemptRow, 'passed'>[];
  asked: Pick<Asked, 'mode'>;
  verdictFirst: boolean;
}

/** Whether the opening is folded: the learner has passed, or has come back for a verdict or a clock. */
export function landsOnTask({ attempts, asked: { mode }, verdictFirst }: Arrival): boolean {
  const wantsClock = mode !== null && mode !== 'practice' && attempts.length > 0;
  return verdictFirst || wantsClock || attempts.some(({ passed }) => passed !== null);
}
