/** How long learners took to pass. */
import { Histogram } from '#app/(teach)/cohorts/_panel/histogram.tsx';
import { minuteMs } from '#contract/time-units.ts';
import { histogramBars, type Times } from '#server/summaries/results/results.ts';
import { clockText } from '#ui/attempt/countdown.ts';

const barsMax = 12;

export function PassTimes({ limitMs, timesMs, medianMs }: Times) {
  if (medianMs === null) return <p className="py-3 text-13 text-ink-3">No one has passed in time yet.</p>;
  const minutes = timesMs.map((ms) => ms / minuteMs);
  const longest = Math.max(limitMs / minuteMs, ...minutes);
  const step = 5 * Math.ceil(longest / barsMax / 5);
  const starts = Array.from({ length: Math.ceil(longest / step) }, (_, index) => index * step);
  const spanOf = (from: number): string => `${from} to ${from + step} minutes`;
  return (
    <>
      <p className="pt-2 text-13 text-ink-2">
        Median {clockText(medianMs)}, limit {clockText(limitMs)}
      </p>
      <Histogram label="Learners by minutes" bars={histogramBars(minutes, starts)} spanOf={spanOf} />
    </>
  );
}
