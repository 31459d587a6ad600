/**
 * How long learners took to pass each kata: a dot for each, the median, and the limit. The label says the same in
 * words.
 */
import { findKata } from '#content/catalogue.ts';
import { counted } from '#contract/text/counted.ts';
import type { KataTimes } from '#server/summaries/board/board.ts';
import { clockText } from '#ui/attempt/countdown.ts';
import { layoutTimes, strip } from './times-layout.ts';

export function TimesStrip({ times }: { times: readonly KataTimes[] }) {
  const { rows, radius, ticks, height } = layoutTimes(times);
  const bottom = height - strip.axisHeight;
  return (
    <svg className="chart times" viewBox={`0 0 ${strip.width} ${height}`} role="img" aria-label={timesText(times)}>
      {ticks.map(({ x, minutes }, index) => (
        <g key={minutes}>
          <path className="axis" d={`M${x} ${strip.top}V${bottom}`} />
          <text x={x} y={height - 5} textAnchor="middle">
            {minutes}
            {index === ticks.length - 1 && ' min'}
          </text>
        </g>
      ))}
      {rows.map(({ kata, y, dots, limitX, medianX }, index) => (
        <g key={kata}>
          <text className="kata strong" x={0} y={y + 4}>
            {findKata(kata)?.shortTitle ?? kata}
          </text>
          <path className="limit" d={`M${limitX} ${y - 16}v32`} />
          <path className="dots" d={dots} strokeWidth={2 * radius} />
          {medianX !== null && <path className="median" d={`M${medianX} ${y - 13}v26`} />}
          <text className="strong" x={strip.width} y={y + 4} textAnchor="end">
            {medianOf(times[index]!)}
          </text>
        </g>
      ))}
    </svg>
  );
}

const medianOf = ({ medianMs }: KataTimes): string => (medianMs === null ? '–' : clockText(medianMs));

/** "Raft leader election: 17 learners, median 47:02, from 35:44 to 58:08, limit 60:00." */
function timesText(times: readonly KataTimes[]): string {
  const lines = times.map(({ kata, limitMs, timesMs, medianMs }) => {
    const title = findKata(kata)?.title ?? kata;
    const fastest = timesMs[0];
    const slowest = timesMs.at(-1);
    if (medianMs === null || fastest === undefined || slowest === undefined) return `${title}: no times yet.`;
    const span = `from ${clockText(fastest)} to ${clockText(slowest)}`;
    return `${title}: ${counted(timesMs.length, 'learner')}, median ${clockText(medianMs)}, ${span}, limit ${clockText(limitMs)}.`;
  });
  return lines.join(' ');
}
