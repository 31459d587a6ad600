/** One requirement: its sentence, the work still missing, and its evidence. */
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import type { Evidence, RequirementStanding } from '#content/standing/standing.ts';
import { LedgerHead } from '#ui/controls/ledger-head.tsx';
import { Link } from '#ui/controls/link.tsx';
import { RequirementStatus } from '#ui/standing/requirement-state.tsx';
import { EvidenceRow } from './evidence-row.tsx';
import './evidence.css';

/** A few uncounted entries are enough here, because the history lists them all. */
const shownUncountedMax = 4;

export function RequirementSection({ standing, titles }: { standing: RequirementStanding; titles: IncidentTitles }) {
  const { requirement, evidence, missing } = standing;
  const { shown, left } = shorten(evidence);
  const id = `requirement-${requirement.number}`;
  return (
    <li className="border-t border-line-strong pt-4 pb-5 first:border-t-0 first:pt-0">
      <section aria-labelledby={id}>
        <div className="flex items-baseline gap-4 max-wide:flex-wrap max-wide:gap-x-3 max-wide:gap-y-0">
          <span className="w-5 font-serif text-20 text-ink-3 max-wide:w-auto" aria-hidden="true">
            {requirement.number}
          </span>
          <h2 id={id} className="min-w-0 flex-1 font-medium text-pretty">
            {requirement.sentence}
          </h2>
          <RequirementStatus standing={standing} className="items-baseline max-wide:mt-1.5 max-wide:basis-full" />
        </div>
        {missing && <p className="mt-0.5 pl-9 text-13 text-ink-2 max-wide:mt-1 max-wide:pl-0">{missing}</p>}
        {shown.length > 0 && (
          <table className="ledger ledger-dense evidence">
            <caption className="sr-only">Your work on requirement {requirement.number}</caption>
            <colgroup>
              <col className="w-7" />
              <col className="w-[13.5rem]" />
              <col />
              <col className="w-[5.5rem]" />
              <col className="w-[15rem]" />
            </colgroup>
            <LedgerHead className="sr-only" columns={['Outcome', 'Work', 'When and how', 'Time used', 'Result']} />
            <tbody>
              {shown.map((one) => (
                <EvidenceRow key={keyOf(one)} evidence={one} titles={titles} />
              ))}
            </tbody>
          </table>
        )}
        {left > 0 && (
          <p className="mt-2 pl-16 text-12 max-wide:pl-6">
            <Link href="/attempts">{left} more in your history</Link>
          </p>
        )}
      </section>
    </li>
  );
}

function shorten(evidence: readonly Evidence[]): { shown: readonly Evidence[]; left: number } {
  const isAside = ({ kind, counting }: Evidence) => kind !== 'explanation' && counting.kind === 'does-not-count';
  const aside = evidence.filter(isAside);
  const left = Math.max(0, aside.length - shownUncountedMax);
  return {
    shown: left === 0 ? evidence : evidence.filter((one) => !aside.slice(shownUncountedMax).includes(one)),
    left,
  };
}

const keyOf = (evidence: Evidence): string =>
  evidence.kind === 'explanation' ? evidence.kata : `${evidence.attempt.id} ${evidence.kind}`;
