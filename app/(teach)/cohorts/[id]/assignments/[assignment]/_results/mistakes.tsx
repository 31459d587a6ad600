/** The mistakes that cost most, each with its learners and Adjust for just them. */
import { AdjustButton } from '#app/(teach)/cohorts/_adjust/adjust-button.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import { now } from '#domain/clock.ts';
import type { Result } from '#server/summaries/results/results.ts';
import type { Results } from '#server/summaries/results/select-results.ts';
import { roomAddress } from '#server/summaries/room/address.ts';
import { Link } from '#ui/controls/link.tsx';
import { AuthorText } from '#ui/text/with-code.tsx';

/** A longer list starts folded, so that the next mistake stays in sight. */
const unfoldedMax = 12;

export function Mistakes({ cohort: { id: cohort }, assignment, mistakes }: Results) {
  if (mistakes.length === 0) return <p className="py-3 text-13 text-ink-3">No one has lost points.</p>;
  const isAhead = (assignment.dueMs ?? assignment.closesMs ?? 0) > now().getTime();
  const workOf = ({ id, deciding }: Result): string => {
    if (assignment.supervised) return `${roomAddress(cohort, assignment.id)}/${id}`;
    return deciding ? `/submissions/${deciding.id}` : `/cohorts/${cohort}/learners/${id}`;
  };
  return (
    <ol className="lines">
      {mistakes.map(({ rule, title, lost, learners }) => (
        <li key={rule ?? title} className="py-3!">
          <div className="min-w-0 grow">
            <h3 className="wrap-anywhere">
              {rule === null ? (
                title
              ) : (
                <Link href={`/cohorts/${cohort}/rules/${assignment.kata}/${rule}`} className="inline-block min-h-6">
                  <AuthorText>{title}</AuthorText>
                </Link>
              )}
            </h3>
            <details open={learners.length <= unfoldedMax}>
              <summary className="py-1 text-ink-2">
                {counted(learners.length, 'learner')}, {counted(lost, 'point')} lost{isAhead && ' so far'}
              </summary>
              <ul className="flex flex-wrap gap-x-4 gap-y-1">
                {learners.map((learner) => (
                  <li key={learner.id} className="min-w-0 wrap-anywhere">
                    <Link href={workOf(learner)}>
                      <bdi>{visibleText(learner.name)}</bdi>
                    </Link>{' '}
                    {learner.grade.points}
                    {learner.grade.adjusted !== 'no' && <span className="text-ink-3"> adjusted</span>}
                  </li>
                ))}
              </ul>
            </details>
          </div>
          <div role="group" aria-label={title.replaceAll('`', '')} className="flex-none">
            <AdjustButton cohort={cohort} assignment={assignment.id} learners={learners.map(({ id }) => id)} />
          </div>
        </li>
      ))}
    </ol>
  );
}
