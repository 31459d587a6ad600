/** An exam's points, and whatever else an instructor must know to trust them. */
import { examWords } from '#content/course/exam-words.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { counted } from '#contract/text/counted.ts';
import type { Marking } from '#server/summaries/marking/select-marking.ts';
import { Link } from '#ui/controls/link.tsx';
import { Fact } from '#ui/history/fact.tsx';
import { spanText } from '#ui/history/time-words.ts';
import { AuthorText } from '#ui/text/with-code.tsx';

export function MarkingFacts({ marking: { grade, attempt, otherKata, code } }: { marking: Marking }) {
  const last = code.kind === 'submitted' ? code.submission : null;
  const exam = grade.exam!;
  const adjustment = grade.adjustments.at(-1);
  return (
    <>
      <dl className="facts mt-4">
        <Fact name={grade.pending ? 'Points so far' : 'Points'}>
          <b>{grade.exempt ? 'Exempt' : grade.points}</b>
          {!grade.exempt && <span className="unit"> of {grade.outOf}</span>}
          {grade.pending && <span className="tag tag-ochre ml-2">{examWords(exam, grade)}</span>}
        </Fact>
        <Fact name={attempt.sitting > 1 ? 'Resit' : 'Attempt'}>
          <Link href={`/attempts/${attempt.id}`}>{counted(attempt.submissions, 'submission')}</Link>
        </Fact>
        {otherKata && (
          <Fact name="Another kata">
            <bdi className="wrap-anywhere">{visibleText(otherKata)}</bdi>
          </Fact>
        )}
        {last && (
          <>
            <Fact name="Last submitted">
              {last.by === 'deadline' ? 'by the deadline' : `after ${spanText(last.attempt.usedMs)}`}
            </Fact>
            <Fact name="Language">{languageTraits[last.language].name}</Fact>
          </>
        )}
        {attempt.hints > 0 && <Fact name="Hints used">{attempt.hints}</Fact>}
      </dl>
      <div className="mt-3 grid gap-1 text-13 text-ink-2 empty:hidden">
        {grade.regraded && (
          <p className="wrap-anywhere">
            Regraded from {counted(grade.regraded.from, 'point')}
            {grade.regraded.ruleTitle && (
              <>
                , for breaking “<AuthorText>{grade.regraded.ruleTitle}</AuthorText>”
              </>
            )}
            . The verdict below is the original one.
          </p>
        )}
        {adjustment && (
          <p className="wrap-anywhere">
            Adjusted from {grade.earned}: <bdi>{visibleText(adjustment.reason)}</bdi>
          </p>
        )}
        {grade.earned > 0 && exam.submission !== last?.id && (
          <p>
            <Link href={`/submissions/${exam.submission}`}>
              {exam.attempt === attempt.id ? 'An earlier submission' : 'A submission before this resit'}
            </Link>{' '}
            earned the {counted(grade.earned, 'point')}.
          </p>
        )}
        {attempt.lateDraft !== null && (
          <p>
            <Link href={`/attempts/${attempt.id}/drafts/${attempt.lateDraft}`}>A later draft</Link> arrived after the
            deadline, and was not judged.
          </p>
        )}
      </div>
    </>
  );
}
