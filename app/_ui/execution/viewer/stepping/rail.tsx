/**
 * The marks behind the slider: one per line, longer if the line led to the violation. If there are too many lines, only
 * cited ones get a mark.
 */
import { memo } from 'react';
import type { Line } from '#ui/execution/story/fold.ts';
import type { Narration } from './narration.ts';
import { eventOf } from './steps.ts';

/** More marks than this merge into a grey band. */
const strokesMost = 120;

interface RailProps {
  lines: readonly Line[];
  past: ReadonlySet<number>;
  narration: Narration;
}

export const Rail = memo(function Rail({ lines, past, narration }: RailProps) {
  const last = Math.max(1, lines.length - 1);
  const few = lines.length <= strokesMost;
  let led = '';
  let others = '';
  lines.forEach((line, place) => {
    const x = Math.round((place / last) * 10_000) / 10;
    const event = eventOf(line);
    if (narration.numberOf(event) > 0 || (few && past.has(event))) led += `M${x} 8V24`;
    else if (few) others += `M${x} 12V20`;
  });
  return (
    <svg className="rail" viewBox="0 0 1000 32" preserveAspectRatio="none" aria-hidden="true">
      <path className="rail-line" d="M0 16H1000" />
      <path className="rail-line" d={others} />
      <path className="rail-led" d={led} />
    </svg>
  );
});
