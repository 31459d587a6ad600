/** Says in a sentence each who is stuck and on what, which is an instructor's first question. */
import { visibleText } from '../../../../content/words/visible-text.ts';
import type { BoardRow } from '../../../_server/cohort/board.ts';
import { Link } from '../../../_ui/link.tsx';

/** As many as one instructor can attend to. The table has the rest. */
const shownLearners = 6;

export function NeedsYou({ cohort, rows }: { cohort: string; rows: readonly BoardRow[] }) {
  const stuck = rows
    .flatMap(({ id, name, atWork, work }) =>
      work?.stuck[0] ? [{ id, name, atWork, work, why: work.stuck[0].why }] : [],
    )
    // Learners who are at work now can be helped now.
    .toSorted(
      (one, other) => Number(other.atWork) - Number(one.atWork) || (other.work.seenMs ?? 0) - (one.work.seenMs ?? 0),
    );
  if (stuck.length === 0) return <p className="py-3 text-13 text-ink-3">No one is stuck.</p>;
  return (
    <ul className="lines">
      {stuck.slice(0, shownLearners).map(({ id, name, why }) => (
        <li key={id} className="block!" data-stuck={id}>
          <Link href={`/cohorts/${cohort}/learners/${id}?show=stuck`} className="font-semibold">
            <bdi>{visibleText(name)}</bdi>
          </Link>
          <span className="block text-12 wrap-anywhere text-ink-2">{why}</span>
        </li>
      ))}
      {stuck.length > shownLearners && (
        <li>
          {/* A full page load, because the page reads its filter from the URL. */}
          <a href={`/cohorts/${cohort}?show=stuck`}>Show all {stuck.length}</a>
        </li>
      )}
    </ul>
  );
}
