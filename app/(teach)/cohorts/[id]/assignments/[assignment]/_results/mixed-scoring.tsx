/** Warns that an assignment's partial credit rests on two kinds of verdict, and says how to even them out. */
import { counted } from '#contract/text/counted.ts';
import type { Results } from '#server/summaries/results/select-results.ts';

export function MixedScoring({ scoredStrictly }: Results) {
  if (scoredStrictly === 0) return null;
  return (
    <div className="note note-ochre mt-4 max-w-[52rem]">
      <p>
        This assignment has two kinds of verdict. {counted(scoredStrictly, 'learner has', 'learners have')} older ones,
        in which only a stage that passed earns its share. In newer ones, it is enough that the code mostly works. A
        regrade shows who would gain.
      </p>
    </div>
  );
}
