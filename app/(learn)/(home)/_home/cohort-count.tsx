/** The cohort's count of met requirements, for a learner whose own standing counts more. */
import { counted } from '#contract/text/counted.ts';
import type { CohortStanding } from '#server/standing/progress.ts';
import { listedNames } from '#ui/text/listed-names.ts';

export function CohortCount({ names, standing: { met, waiting, requirements } }: CohortStanding) {
  const returned = requirements
    .filter(({ state }) => state !== 'met')
    .flatMap(({ evidence }) => evidence)
    .filter(({ counting }) => counting.kind === 'does-not-count' && counting.why === 'returned').length;
  return (
    <p className="border-t border-line pt-3 text-13 wrap-anywhere text-ink-2">
      <span className="block text-14 text-ink">
        <b>
          {met} of {requirements.length}
        </b>{' '}
        in {listedNames(names)}
      </span>
      A cohort counts self-assessed work once an instructor accepts it.
      {waiting > 0 && ` ${counted(waiting, 'text')} ${waiting === 1 ? 'is' : 'are'} awaiting review.`}
      {returned > 0 && ` ${counted(returned, 'text')} ${returned === 1 ? 'needs' : 'need'} a new version.`}
    </p>
  );
}
