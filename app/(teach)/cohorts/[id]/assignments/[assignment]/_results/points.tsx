/** An assignment's median and histogram, and who is not in them. */
import type { CSSProperties } from 'react';
import { counted } from '#contract/text/counted.ts';
import type { Bar } from '#server/summaries/results/distribution.ts';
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
      {graded > 0 && <Histogram bars={bars} />}
      <p className="mt-2 text-12 text-ink-3">
        {graded > 0 && 'Each bar counts the learners from its points up to the next bar’s. '}
        {others.map(({ how }) => how).join(' ')}
      </p>
    </>
  );
}

function Histogram({ bars }: { bars: readonly Bar[] }) {
  const most = Math.max(...bars.map(({ learners }) => learners));
  return (
    <ol className="histogram" aria-label="Learners by points">
      {bars.map(({ from, learners }, index) => {
        const next = bars[index + 1];
        const span = next ? `${from} to under ${counted(next.from, 'point')}` : 'Full points';
        const words = `${span}: ${counted(learners, 'learner')}`;
        return (
          <li key={from} title={words}>
            <span className="sr-only">{words}</span>
            <b aria-hidden="true">{learners || ''}</b>
            <i style={{ '--height': learners / most } as CSSProperties} />
            <small aria-hidden="true">{from}</small>
          </li>
        );
      })}
    </ol>
  );
}
