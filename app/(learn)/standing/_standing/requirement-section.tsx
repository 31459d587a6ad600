/** One requirement: its sentence, its state, the work still missing with a link to it, and the work so far in a fold. */
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import type { Evidence, NextBestStep, RequirementStanding } from '#content/standing/standing.ts';
import { Fold } from '#ui/controls/fold.tsx';
import { Link } from '#ui/controls/link.tsx';
import { RequirementStatus } from '#ui/standing/requirement-state.tsx';
import { EvidenceLine } from './evidence-line.tsx';

/** A few uncounted entries are enough here, because the history lists them all. */
const shownUncountedMax = 4;

interface RequirementSectionProps {
  standing: RequirementStanding;
  /** Undefined if the requirement is met, or if the learner can do nothing for it now. */
  step: NextBestStep | undefined;
  titles: IncidentTitles;
}

export function RequirementSection({ standing, step, titles }: RequirementSectionProps) {
  const { requirement, evidence, missing } = standing;
  const { shown, left } = shorten(evidence);
  const id = `requirement-${requirement.number}`;
  return (
    <li className="grid grid-cols-[1.25rem_minmax(0,1fr)] border-t border-line py-3">
      <span className="font-serif text-ink-3" aria-hidden="true">
        {requirement.number}
      </span>
      <section aria-labelledby={id} className="[&>details]:border-0">
        <h3 id={id} className="text-14 font-medium text-pretty">
          {requirement.sentence}
        </h3>
        <p className="mt-1 flex flex-wrap items-center justify-between gap-x-4">
          <RequirementStatus standing={standing} />{' '}
          {step && (
            <Link href={step.href} aria-describedby={id} className="py-0.5 text-13">
              {/* The sentences' requirement covers several katas, and only a step's title says which. */}
              {requirement.demand === 'explanations' ? step.title : step.act}
            </Link>
          )}
        </p>
        {missing && <p className="mt-0.5 text-13 text-ink-2">{missing}</p>}
        {shown.length > 0 && (
          <Fold title="Your work" open={standing.state === 'in-review'}>
            <ul className="lines">
              {shown.map((one) => (
                <EvidenceLine key={keyOf(one)} evidence={one} titles={titles} />
              ))}
              {left > 0 && (
                <li>
                  <Link href="/attempts">{left} more in your history</Link>
                </li>
              )}
            </ul>
          </Fold>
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
