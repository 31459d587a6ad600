/** Counts learners in bars. Each bar says the same in words. */
import type { CSSProperties } from 'react';
import { counted } from '#contract/text/counted.ts';
import type { Bar } from '#server/summaries/results/results.ts';

interface HistogramProps {
  label: string;
  bars: readonly Bar[];
  /** What a bar holds. The last has no `next`. */
  spanOf(from: number, next: number | undefined): string;
}

export function Histogram({ label, bars, spanOf }: HistogramProps) {
  const most = Math.max(...bars.map(({ learners }) => learners));
  return (
    <ol className="histogram" aria-label={label}>
      {bars.map(({ from, learners }, index) => {
        const words = `${spanOf(from, bars[index + 1]?.from)}: ${counted(learners, 'learner')}`;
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
