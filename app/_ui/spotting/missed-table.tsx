/** Which concepts a group misses, the most missed first. */
import { conceptOf } from '#content/concepts/concepts.ts';
import type { MissedConcept } from '#content/concepts/spotting-results.ts';
import { LedgerHead } from '../controls/ledger-head.tsx';
import { Link } from '../controls/link.tsx';

export function MissedTable({ missed }: { missed: readonly MissedConcept[] }) {
  return (
    <table className="ledger">
      <caption className="sr-only">Concepts missed in the quiz</caption>
      <LedgerHead
        columns={['Concept', ['Missed', 'num'], ['By', 'num'], ['Most often mistaken for', 'max-wide:hidden']]}
      />
      <tbody>
        {missed.map(({ concept, answers, missed, learners, takenFor }) => (
          <tr key={concept}>
            <th scope="row">
              <Link className="quiet" href={`/concepts/${concept}`}>
                {conceptOf(concept).name}
              </Link>
              {takenFor && (
                <span className="block text-12 text-ink-3 wide:hidden">
                  mistaken for {conceptOf(takenFor.concept).name}
                </span>
              )}
            </th>
            <td className="num">
              {missed}
              <span className="unit">of {answers}</span>
            </td>
            <td className="num">
              {learners}
              <span className="unit">{learners === 1 ? 'learner' : 'learners'}</span>
            </td>
            <td className="max-wide:hidden">
              {takenFor ? (
                <>
                  {conceptOf(takenFor.concept).name}
                  <span className="unit">{takenFor.answers}×</span>
                </>
              ) : (
                <span className="text-ink-3">–</span>
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
