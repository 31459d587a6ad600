/** The completion standard: its ring, what the learner's cohorts count, and its requirements. */
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import { countsLess } from '#content/standing/cohort-count.ts';
import { countInWords } from '#content/standing/count-in-words.ts';
import { neededSteps } from '#content/standing/next-best-step.ts';
import { counted } from '#contract/text/counted.ts';
import type { CohortStanding, Progress } from '#server/work/standing/progress.ts';
import { StandingRing } from '#ui/standing/ring.tsx';
import { listedNames } from '#ui/text/listed-names.ts';
import { RequirementSection } from './requirement-section.tsx';

export function StandardSection({ progress, titles }: { progress: Progress; titles: IncidentTitles }) {
  const { standing, cohorts, studyPlan, read } = progress;
  const { met, requirements } = standing;
  // A sentence explains a kata, so it makes no sense before the learner has tried that.
  const steps = neededSteps(requirements, studyPlan.katas).filter(
    ({ step }) => step.kind !== 'explain' || read.work.some(({ kata }) => kata === step.kata),
  );
  return (
    <section aria-labelledby="standard" className="rounded-2 border border-line bg-panel p-5 pb-2">
      <div className="flex items-start justify-between gap-5">
        <div className="min-w-0">
          <h2 id="standard">The completion standard</h2>
          <p className="mt-1 text-13 text-ink-2">
            Its {countInWords(requirements)} requirements earn you the record of completion. Every pass must be against
            the clock.
          </p>
          {/* A count of none would belittle a first pass. */}
          {met > 0 && (
            <p className="mt-1 font-semibold">
              {met} of {requirements.length} met
            </p>
          )}
        </div>
        <StandingRing standing={standing} />
      </div>
      {cohorts.map((cohort, index) => countsLess(cohort.standing, standing) && <CohortCount key={index} {...cohort} />)}
      <ol className="mt-4">
        {requirements.map((one) => (
          <RequirementSection
            key={one.requirement.number}
            standing={one}
            step={steps.find((needed) => needed.standing === one)?.step}
            titles={titles}
          />
        ))}
      </ol>
    </section>
  );
}

/** The cohort's count of met requirements, for a learner whose own standing counts more. */
function CohortCount({ name, standing: { met, waiting, requirements } }: CohortStanding) {
  const returned = requirements
    .filter(({ state }) => state !== 'met')
    .flatMap(({ evidence }) => evidence)
    .filter(({ counting }) => counting.kind === 'does-not-count' && counting.why === 'returned').length;
  return (
    <p className="mt-2 text-13 wrap-anywhere text-ink-2">
      <span className="block text-14 text-ink">
        <b>
          {met} of {requirements.length}
        </b>{' '}
        in {listedNames([name])}
      </span>
      In a cohort, an instructor has to accept your written work.
      {waiting > 0 && ` ${counted(waiting, 'text')} ${waiting === 1 ? 'is' : 'are'} awaiting review.`}
      {returned > 0 && ` ${counted(returned, 'text')} ${returned === 1 ? 'needs' : 'need'} a new version.`}
    </p>
  );
}
