/** A learner's points: for one kata, and in all. `named`: they are in several cohorts, so the points say in which. */
import { counted, grouped } from '#contract/text/counted.ts';
import type { KataPoints, Score } from '#server/assignment/course-progress.ts';
import { Held } from '#ui/signs/status.tsx';
import { listedNames } from '#ui/text/listed-names.ts';

const conditions: Record<KataPoints['state'], string> = {
  earned: ' earned',
  unaccepted: ' once an instructor accepts your written work',
  unexplained: ' once you explain it in one sentence',
  open: '',
};

/** Shows nothing if the cohort has not set the kata. */
export function Points({ score, kata, named }: { score: Score; kata: string; named: boolean }) {
  const own = score.katas.find((one) => one.kata === kata);
  if (own === undefined) return null;
  const words = counted(own.points, 'point') + conditions[own.state];
  return (
    <p className="flex min-w-0 flex-wrap items-center gap-x-1.5 text-13" data-points={own.state}>
      {own.state === 'earned' ? <Held small>{words}</Held> : words}
      {named && <span className="text-12 wrap-anywhere text-ink-3">in {listedNames([score.cohort])}</span>}
    </p>
  );
}

export const Total = ({ score: { cohort, earned, possible }, named }: { score: Score; named: boolean }) => (
  <p className="wrap-anywhere text-ink-2">
    <b className="text-ink">{grouped(earned)}</b> of {counted(possible, 'point')}
    {named && ` in ${listedNames([cohort])}`}
  </p>
);
