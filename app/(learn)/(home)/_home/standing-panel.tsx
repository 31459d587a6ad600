/** A compact standing, beside the katas. */
import { awaited, type Standing } from '#content/standing/standing.ts';
import { counted } from '#contract/text/counted.ts';
import type { CohortStanding } from '#server/standing/progress.ts';
import { Link } from '#ui/controls/link.tsx';
import { RequirementGlyph, requirementWord } from '#ui/standing/requirement-state.tsx';
import { StandingRing } from '#ui/standing/ring.tsx';
import { listedNames } from '#ui/text/listed-names.ts';

interface StandingPanelProps {
  standing: Standing;
  /** The cohorts that count less. */
  stricter: readonly CohortStanding[];
  /** The token of the learner's record of completion. */
  record: string | null;
}

export function StandingPanel({ standing, stricter, record }: StandingPanelProps) {
  const { met, waiting, requirements } = standing;
  return (
    <section aria-labelledby="standing">
      <div className="side-head">
        <h2 id="standing">Standing</h2>
        <Link className="text-12" href="/standing">
          Evidence
        </Link>
      </div>
      <div className="flex items-center gap-4 pt-4 pb-3">
        <StandingRing standing={standing} size="small" />
        <p className="text-ink-2">
          <b className="block text-20 text-ink">
            {met} of {requirements.length}
          </b>
          requirements met
          {waiting > 0 && (
            <>
              ,<br />
              {waiting} awaiting {awaited(requirements.flatMap(({ evidence }) => evidence))}
            </>
          )}
          {(record !== null || met === requirements.length) && (
            <Link className="block" href={record === null ? standing.next.href : `/records/${record}`}>
              Record of completion
            </Link>
          )}
        </p>
      </div>
      <ul className="lines">
        {requirements.map((one) => (
          <li key={one.requirement.number}>
            <span className="mt-[3px] flex">
              <RequirementGlyph state={one.state} />
            </span>
            <span className="flex-1">{one.requirement.title}</span>
            <span className="num text-ink-3">{requirementWord(one)}</span>
          </li>
        ))}
      </ul>
      {stricter.map((cohort, index) => (
        <CohortCount key={index} {...cohort} />
      ))}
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
    <p className="border-t border-line pt-3 not-last:pb-3 text-13 wrap-anywhere text-ink-2">
      <span className="block text-14 text-ink">
        <b>
          {met} of {requirements.length}
        </b>{' '}
        in {listedNames([name])}
      </span>
      A cohort counts written work once an instructor accepts it.
      {waiting > 0 && ` ${counted(waiting, 'text')} ${waiting === 1 ? 'is' : 'are'} awaiting review.`}
      {returned > 0 && ` ${counted(returned, 'text')} ${returned === 1 ? 'needs' : 'need'} a new version.`}
    </p>
  );
}
