/** Warns that an assignment's partial credit rests on two kinds of verdict, and says how to even them out. */
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { counted } from '#contract/text/counted.ts';
import type { Results } from '#server/summaries/results/select-results.ts';
import { Link } from '#ui/controls/link.tsx';
import { ownKataAddress } from '#contract/folder/upload.ts';

export function MixedScoring({ cohort, assignment: { kata }, scoredStrictly }: Results) {
  if (scoredStrictly === 0) return null;
  return (
    <div className="note note-ochre mt-4 max-w-[52rem]">
      <p>
        This assignment has two kinds of verdict. {counted(scoredStrictly, 'learner has', 'learners have')} older ones,
        in which only a stage that passed earns its share. In newer ones, it is enough that the code mostly works.{' '}
        {isOwnKata(kata) ? (
          <>
            <Link href={ownKataAddress(cohort.id, kata)}>Regrade the kata</Link> to see who would gain.
          </>
        ) : (
          <>
            Ask an operator to run <code translate="no">regrade</code>, which lists who would gain.
          </>
        )}{' '}
        Nobody loses points.
      </p>
    </div>
  );
}
