/** A lease or a session: solid while its holder can count on it, hollow otherwise, with a notch for each renewal. */
import { type Bar, barHalf } from '../shapes/bars.ts';
import type { Stretch } from '../shapes/lanes.ts';
import { across, type Pen } from './pen.ts';

export function BarMark({ bar, pen }: { bar: Bar; pen: Pen }) {
  const [left, right] = [bar.x - barHalf, bar.x + barHalf];
  const box = ({ y1, y2 }: Stretch) =>
    `${pen.path({ x: left, y: y1 }, { x: right, y: y1 }, { x: right, y: y2 }, { x: left, y: y2 })}Z`;
  const notches = bar.renewals.map((y) => across({ x: bar.x, y }, barHalf + 2));
  return (
    <g data-bar={bar.name}>
      <path className="span" d={box(bar)} />
      <path className="span span-safe" d={bar.safe.map(box).join('')} />
      <path className="renewal" d={notches.map(({ from, to }) => pen.line(from, to)).join('')} />
    </g>
  );
}
