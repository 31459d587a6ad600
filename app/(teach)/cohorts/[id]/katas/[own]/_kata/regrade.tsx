/** Leads to the Results of an own kata's assignments, where each is regraded. */
import type { Assignment } from '#content/course/course.ts';
import { byDate } from '#content/course/date-order.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { resultsAddress } from '#server/summaries/board/results-address.ts';
import { Link } from '#ui/controls/link.tsx';

export function Regrade({ cohort, assignments }: { cohort: string; assignments: readonly Assignment[] }) {
  if (assignments.length === 0) return null;
  return (
    <section className="mt-8">
      <h2 className="side-head">Regrade</h2>
      <p className="mt-3 text-13 text-ink-2">Earlier work keeps its points until you regrade its assignment:</p>
      <ul className="mt-1 flex flex-wrap gap-x-4 gap-y-1 wrap-anywhere">
        {assignments.toSorted(byDate).map(({ id, title }) => (
          <li key={id}>
            <Link href={`${resultsAddress(cohort, id)}#regrade`}>
              <bdi>{visibleText(title)}</bdi>
            </Link>
          </li>
        ))}
      </ul>
    </section>
  );
}
