/** Says why a regrade has changed a learner's points. */
import type { OwnGrade } from '#server/cohorts/assignment/own-grade.ts';
import { Link } from '#ui/controls/link.tsx';
import { AuthorText } from '#ui/text/with-code.tsx';
import { forAssignment } from './grade-words.ts';

export function RegradeNote({ grade }: { grade: OwnGrade }) {
  if (!grade.regraded) return null;
  const { from, version, submission, ruleTitle } = grade.regraded;
  return (
    <p className="w-full text-13 wrap-anywhere text-ink-2">
      An instructor regraded everyone’s work{forAssignment(grade)} by{' '}
      {version === null ? 'a newer suite' : `version ${version} of the kata`}, which{' '}
      {grade.points > from ? 'raised' : 'lowered'} your points from {from} to {grade.points}.{' '}
      {ruleTitle !== null && (
        <>
          Your code breaks the rule “<AuthorText>{ruleTitle}</AuthorText>”.{' '}
        </>
      )}
      {submission !== null && (
        <Link href={`/submissions/${submission}`} className="relative underline">
          See the submission
        </Link>
      )}
    </p>
  );
}
