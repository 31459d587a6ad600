/** How long learners took to pass: a dot for each, the median, and the limit. The label says the same in words. */
import { counted } from '#contract/text/counted.ts';
import type { Times } from '#server/summaries/results/times.ts';
import { clockText } from '#ui/attempt/countdown.ts';
import { layoutTimes, strip } from './times-layout.ts';

export function TimesStrip({ times }: { times: Times }) {
  const { limitMs, timesMs, medianMs } = times;
  if (medianMs === null) return <p className="py-3 text-13 text-ink-3">No one has passed in time yet.</p>;
  const { dots, limitX, medianX, radius, ticks, height } = layoutTimes(times);
  const across = (x: number | null) => `M${x} ${strip.top}V${height - strip.axisHeight}`;
  const span = `from ${clockText(timesMs[0]!)} to ${clockText(timesMs.at(-1)!)}`;
  const label = `${counted(timesMs.length, 'learner')}, ${span}, limit ${clockText(limitMs)}.`;
  return (
    <>
      <p className="py-2 text-13 text-ink-2">Median {clockText(medianMs)}</p>
      <svg className="chart times w-full" viewBox={`0 0 ${strip.width} ${height}`} role="img" aria-label={label}>
        {ticks.map(({ x, minutes }, index) => (
          <g key={minutes}>
            <path className="axis" d={across(x)} />
            <text x={x} y={height - 5} textAnchor="middle">
              {minutes}
              {index === ticks.length - 1 && ' min'}
            </text>
          </g>
        ))}
        <path className="limit" d={across(limitX)} />
        <path className="dots" d={dots} strokeWidth={2 * radius} />
        <path className="median" d={across(medianX)} />
      </svg>
    </>
  );
}
