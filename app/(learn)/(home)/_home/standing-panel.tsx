/** A compact standing, beside the katas. */
import { awaited, type Standing } from '#content/standing/standing.ts';
import type { CohortStanding } from '#server/standing/progress.ts';
import { Link } from '#ui/controls/link.tsx';
import { RequirementGlyph, requirementWord } from '#ui/standing/requirement-state.tsx';
import { StandingRing } from '#ui/standing/ring.tsx';
import { CohortCount } from './cohort-count.tsx';

interface StandingPanelProps {
  standing: Standing;
  /** Null unless its count differs. */
  cohort: CohortStanding | null;
  /** The token of the learner's record of completion. */
  record: string | null;
}

export function StandingPanel({ standing, cohort, record }: StandingPanelProps) {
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
      {cohort && <CohortCount {...cohort} />}
    </section>
  );
}
