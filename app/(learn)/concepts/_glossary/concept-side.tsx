/** A concept's katas, outages and original source, and the learner's accuracy at spotting it. */
import type { GlossaryEntry } from '#content/concepts/concept.ts';
import type { ConceptAccuracy } from '#content/concepts/spotting-results.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { findIncident } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { Link } from '#ui/controls/link.tsx';
import { incidentName } from '#ui/prose/incident-name.ts';
import { SpottingLink } from '../../spotting/_drill/spotting-link.tsx';

interface ConceptSideProps {
  /** The learner's id. */
  account: string;
  concept: GlossaryEntry;
  /** The best start first. */
  katas: readonly Kata[];
  /** Undefined for a further entry, which the quiz leaves out. */
  accuracy: ConceptAccuracy | undefined;
}

export function ConceptSide({ account, concept, katas, accuracy }: ConceptSideProps) {
  const { incidents, source } = concept;
  return (
    <aside aria-label="About this concept" className="grid content-start gap-6">
      <section aria-labelledby="katas">
        <h2 id="katas" className="border-b border-line-strong pb-1.5 text-14">
          Katas that show it
        </h2>
        <ul className="lines">
          {katas.map(({ slug, title, summary }, index) => (
            <li key={slug}>
              <span>
                <Link href={`/katas/${slug}`}>{title}</Link>
                {index === 0 && katas.length > 1 && <b className="ml-1 text-12"> Start here</b>}
                <span className="block text-12 text-ink-3">{summary}</span>
              </span>
            </li>
          ))}
        </ul>
      </section>
      {incidents.length > 0 && <Outages incidents={incidents} />}
      <section aria-labelledby="source">
        <h2 id="source" className="border-b border-line-strong pb-1.5 text-14">
          Original source
        </h2>
        <p className="mt-2 text-13">{source.what}</p>
        <p className="text-12 text-ink-3">{source.where}</p>
      </section>
      {accuracy && (
        <section aria-labelledby="accuracy">
          <h2 id="accuracy" className="border-b border-line-strong pb-1.5 text-14">
            Your answers in the quiz
          </h2>
          <p className="mt-2 text-13 text-ink-2">{accuracyWords(accuracy)}</p>
          <p className="mt-1 text-13">
            <SpottingLink account={account}>Take the quiz</SpottingLink>
          </p>
        </section>
      )}
    </aside>
  );
}

function Outages({ incidents }: { incidents: readonly string[] }) {
  return (
    <section aria-labelledby="incidents">
      <h2 id="incidents" className="border-b border-line-strong pb-1.5 text-14">
        Outages that show it
      </h2>
      <ul className="lines">
        {incidents.map((slug) => (
          <li key={slug}>
            <span>
              <Link href={`/katas/outage-postmortem/${slug}`}>{incidentName(slug)}</Link>
              <span className="block text-12 text-ink-3">{findIncident(slug)?.title}</span>
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

function accuracyWords({ asked, right, lastTenRight }: ConceptAccuracy): string {
  if (asked === 0) return 'You haven’t been asked about this concept yet.';
  const all = `${right} of ${asked} correct`;
  return asked > 10 ? `${all}, including ${lastTenRight} of the last ten.` : `${all}.`;
}
