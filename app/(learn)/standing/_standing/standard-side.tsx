/** The standard: its ring, its requirements and the record of completion. */
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import { countInWords } from '#content/standing/count-in-words.ts';
import type { Standing } from '#content/standing/standing.ts';
import { StandingRing } from '#ui/standing/ring.tsx';
import { RecordActions } from './record-actions.tsx';
import { RequirementSection } from './requirement-section.tsx';

export function StandardSide({ standing, titles }: { standing: Standing; titles: IncidentTitles }) {
  const { met, requirements } = standing;
  return (
    <section aria-labelledby="standard" className="mt-5 rounded-2 border border-line bg-panel p-5">
      <div className="flex items-center gap-5">
        <StandingRing standing={standing} />
        <div className="min-w-0">
          <h2 id="standard">The standard</h2>
          <p className="mt-0.5 text-13 text-ink-2">
            The finish line: {countInWords(requirements)} requirements, with every pass against the clock.{' '}
            {met > 0 && (
              <b className="text-ink">
                {met} of {requirements.length} met.
              </b>
            )}
          </p>
        </div>
      </div>
      <ol className="my-5">
        {requirements.map((one) => (
          <RequirementSection key={one.requirement.number} standing={one} titles={titles} />
        ))}
      </ol>
      <RecordActions standing={standing} />
    </section>
  );
}
