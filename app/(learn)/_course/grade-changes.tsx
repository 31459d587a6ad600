'use client';
/** Says how an instructor has changed a learner's points or due time, and why. */
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import type { InForce, OwnGrade } from '#server/cohorts/assignment/own-grade.ts';
import { forAssignment } from './grade-words.ts';
import { useDateWords } from './use-date-words.ts';

/** Shows nothing if the course's own terms apply. */
export function GradeChanges({ grade }: { grade: OwnGrade }) {
  const { adjustedPoints, adjustedDue, due, movedMinutes, owed, lateness } = grade;
  const wordsOf = useDateWords();
  const isMoved = movedMinutes > 0 && (owed || lateness === 'late');
  if (grade.exemption)
    return (
      <p className="w-full text-13 wrap-anywhere text-ink-2">
        <Reason {...grade.exemption} />
      </p>
    );
  if (!adjustedPoints && !adjustedDue && !isMoved) return null;
  return (
    <p className="w-full text-13 wrap-anywhere text-ink-2">
      {adjustedPoints && (
        <>
          An instructor set your points{forAssignment(grade)}, so further work doesn’t change them.{' '}
          {adjustedPoints.reason !== adjustedDue?.reason && <Reason {...adjustedPoints} />}
        </>
      )}
      {due && (adjustedDue || isMoved) && (
        <>
          Your own due time{forAssignment(grade)} is {wordsOf(due).when}
          {movedMinutes > 0 && `, including your ${counted(movedMinutes, 'extra minute')}`}.{' '}
          {adjustedDue && <Reason {...adjustedDue} />}
        </>
      )}
    </p>
  );
}

const Reason = ({ reason }: InForce) =>
  reason && (
    <>
      Reason: “<bdi>{visibleText(reason)}</bdi>”{' '}
    </>
  );
