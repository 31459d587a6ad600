'use client';
/** Warns that an attempt would start before an opening, or run past a due time or a close. It keeps up while the learner reads. */
import { minuteMs } from '#contract/time-units.ts';
import type { OwnGrade } from '#server/cohorts/assignment/own-grade.ts';
import { useRunningTime } from '#ui/time/use-running-time.ts';
import { forAssignment, keyOf } from './grade-words.ts';
import { canRise, limitPassed } from './open-points.ts';
import { useDateWords } from './use-date-words.ts';

interface WindowWarningProps {
  grades: readonly OwnGrade[];
  /** With any extra time. */
  limitMinutes: number;
}

const look = 'w-full text-13 wrap-anywhere text-ochre';

export function WindowWarning({ grades, limitMinutes }: WindowWarningProps) {
  const nowMs = useRunningTime(grades[0]?.readMs);
  const wordsOf = useDateWords();
  return grades.filter(canRise).map((grade) => {
    if (grade.opens && nowMs < grade.opens.atMs)
      return (
        <span key={keyOf(grade)} className={look}>
          {grade.untimed ? 'Work that you submit now' : 'An attempt that starts now'} earns no points
          {forAssignment(grade)}. The assignment opens {wordsOf(grade.opens).when}.
        </span>
      );
    const limit = limitPassed(grade, nowMs, nowMs + limitMinutes * minuteMs);
    return (
      limit && (
        <span key={keyOf(grade)} className={look} data-if="timed from-memory">
          The clock would run past the {limit}
          {forAssignment(grade)}.{' '}
          <span className="max-wide:hidden">
            Work after that {limit === 'close' ? 'earns no points' : 'is marked late'}.
          </span>
        </span>
      )
    );
  });
}
