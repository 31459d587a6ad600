/** Spotting accuracy per concept, in the glossary's order. */
import { conceptOf } from '#content/concepts/concepts.ts';
import type { ConceptAccuracy } from '#content/concepts/spotting-results.ts';
import { conceptNumber } from '#content/katas/outage-postmortem/citations.ts';
import { LedgerHead } from '../controls/ledger-head.tsx';
import { Link } from '../controls/link.tsx';

interface AccuracyTableProps {
  accuracy: readonly ConceptAccuracy[];
  /** False while a question is open, because the glossary is hidden then. */
  linked: boolean;
}

export function AccuracyTable({ accuracy, linked }: AccuracyTableProps) {
  return (
    <table className="ledger ledger-dense">
      <caption className="sr-only">Accuracy by concept in the quiz</caption>
      <LedgerHead columns={['Concept', ['Asked', 'num'], ['Correct', 'num'], ['Last ten', 'num']]} />
      <tbody>
        {accuracy.map(({ concept, asked, right, lastTenRight }) => (
          <tr key={concept}>
            <th scope="row" className="relative pl-7!">
              <span className="absolute left-0 w-5 text-right font-serif text-ink-3">{conceptNumber(concept)}</span>
              {linked ? (
                <Link className="quiet" href={`/concepts/${concept}`}>
                  {conceptOf(concept).name}
                </Link>
              ) : (
                conceptOf(concept).name
              )}
            </th>
            <td className="num">{asked === 0 ? <None /> : asked}</td>
            <td className="num">{asked === 0 ? <None /> : right}</td>
            <td className="num">
              {asked === 0 ? (
                <None />
              ) : (
                <>
                  {lastTenRight}
                  <span className="unit">of {Math.min(asked, 10)}</span>
                </>
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function None() {
  return (
    <span className="text-ink-3">
      <span aria-hidden="true">–</span>
      <span className="sr-only">none</span>
    </span>
  );
}
