/** An assignment's median and histogram, and who is not in them. */
import { Histogram } from '#app/(teach)/cohorts/_panel/histogram.tsx';
import { counted } from '#contract/text/counted.ts';
import type { Results } from '#server/summaries/results/select-results.ts';
import { Fact } from '#ui/history/fact.tsx';

export function Points({ assignment, distribution, unshared }: Results) {
  const { bars, graded, median, late, overdue, absent, undecided } = distribution;
  const others = [
    { name: 'Late', count: late, how: 'Late work counts in full.' },
    { name: 'Overdue', count: overdue, how: 'Overdue learners count with their points so far.' },
    { name: 'Absent', count: absent, how: 'Absent learners get 0, and are left out here.' },
    {
      name: 'Undecided',
      count: undecided,
      how: `Learners who ${assignment.supervised ? 'have yet to finish' : 'wait for a verdict or a review'} are left out.`,
    },
    { name: 'Not shared', count: unshared, how: 'Learners who share no work are left out.' },
  ].filter(({ count }) => count > 0);
  return (
    <>
      <dl className="facts figures mt-3">
        <Fact name="Median">
          {median ?? '–'} <span className="unit">of {assignment.points}</span>
        </Fact>
        {[{ name: 'Counted', count: graded }, ...others].map(({ name, count }) => (
          <Fact key={name} name={name}>
            {count}
          </Fact>
        ))}
      </dl>
      {graded > 0 && <Histogram label="Learners by points" bars={bars} spanOf={spanOf} />}
      <p className="mt-2 text-12 text-ink-3">
        {graded > 0 && 'Each bar counts the learners from its points up to the next bar’s. '}
        {others.map(({ how }) => how).join(' ')}
      </p>
    </>
  );
}

const spanOf = (from: number, next?: number): string =>
  next === undefined ? 'Full points' : `${from} to under ${counted(next, 'point')}`;
