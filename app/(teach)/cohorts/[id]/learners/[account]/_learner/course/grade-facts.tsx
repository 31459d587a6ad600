/** The lines below a grade's points: the learner's own dates, and their work. */
import { isPasted } from '#content/attempt/arrival.ts';
import type { Grade } from '#content/course/grade.ts';
import type { Shares } from '#content/course/shares.ts';
import { passesThatCount } from '#content/standing/evidence.ts';
import type { SubmissionItem } from '#content/standing/work.ts';
import { counted } from '#contract/text/counted.ts';
import { clockText } from '#ui/attempt/countdown.ts';
import { Link } from '#ui/controls/link.tsx';
import { PastedSign } from '#ui/history/arrival.tsx';

export function DateLines({ grade, when }: { grade: Grade; when: (ms: number) => string }) {
  const { opensMs, dueMs, closesMs, movedMinutes } = grade;
  const extra = movedMinutes > 0 && `, including ${counted(movedMinutes, 'extra minute')}`;
  return (
    <div className="grid gap-0.5 text-ink-3 empty:hidden">
      {opensMs !== null && <p>Opens {when(opensMs)}</p>}
      {dueMs !== null && (
        <p>
          {dueMs === closesMs ? 'Closes' : 'Due'} {when(dueMs)}
          {extra}
        </p>
      )}
      {closesMs !== null && closesMs !== dueMs && <p>Closes {when(closesMs)}</p>}
    </div>
  );
}

/** For an exam, it covers the sitting that counts. For homework, it covers the kata's other attempts at any date. */
export function EffortLine({ grade, submissions }: { grade: Grade; submissions: readonly SubmissionItem[] }) {
  const own = submissions.filter(({ kata, attempt }) =>
    grade.exam ? attempt.id === grade.exam.attempt : kata === grade.kata && !attempt.standardDeadlineAt,
  );
  if (own.length === 0) return null;
  const best = passesThatCount(own, grade.kata)[0]?.submission;
  return (
    <p className="text-ink-3">
      {counted(own.length, 'try', 'tries')}
      {best && (
        <>
          , best time <Link href={`/submissions/${best.id}`}>{clockText(best.usedMs)}</Link>{' '}
          {isPasted(best.pastedPercent) && <PastedSign />}
        </>
      )}
    </p>
  );
}

export function SharesLine({ shares, submissions }: { shares: Shares; submissions: readonly SubmissionItem[] }) {
  const { held, stages, rest, submission } = shares;
  const words = `${held} of ${counted(stages, 'stage')}`;
  return (
    <p className="text-ink-2">
      Partial credit for{' '}
      {submissions.some(({ id }) => id === submission) ? (
        <Link href={`/submissions/${submission}`}>{words}</Link>
      ) : (
        words
      )}
      {rest === 'earned' && ', and for the written work'}
    </p>
  );
}
