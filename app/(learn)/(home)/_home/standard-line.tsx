/** How far the learner is with the standard, beside the katas. The Progress page has the details. */
import { counted } from '#contract/text/counted.ts';
import type { CohortStanding } from '#server/work/standing/progress.ts';
import { Link } from '#ui/controls/link.tsx';
import { StandingRing } from '#ui/standing/ring.tsx';
import { listedNames } from '#ui/text/listed-names.ts';
import type { Home } from './load-home.ts';

export function StandardLine({ standing, stricter }: Pick<Home, 'standing' | 'stricter'>) {
  const { met, requirements } = standing;
  return (
    <section aria-label="The standard" className="mt-5 flex flex-wrap items-center gap-x-5 gap-y-3">
      <StandingRing standing={standing} />
      <div className="grid min-w-0 grow basis-48 gap-2">
        <p className="text-ink-2">
          <b className="block text-17 text-ink">
            {/* A count of none would belittle a first pass. */}
            {met === 0 ? 'The standard' : `${met} of ${requirements.length} requirements met`}
          </b>{' '}
          {met === 0 ? 'Passes against the clock lead to' : 'Together they are the standard, which earns you'} a record
          of completion. <Link href="/standing">See the requirements</Link>
        </p>
        {stricter.map((cohort, index) => (
          <CohortCount key={index} {...cohort} />
        ))}
      </div>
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
    <p className="text-13 wrap-anywhere text-ink-2">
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
