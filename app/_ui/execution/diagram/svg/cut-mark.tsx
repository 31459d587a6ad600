/** A partition: a band between the lanes that it divides, with a cut edge. */
import type { CutBand } from '../shapes/cuts.ts';
import type { Pen } from './pen.ts';

export function CutMark({ cut, pen }: { cut: CutBand; pen: Pen }) {
  const [a, b] = [pen.at({ x: cut.x1, y: cut.y1 }), pen.at({ x: cut.x2, y: cut.y2 })];
  return (
    <g>
      <rect className="partition" x={a.x} y={a.y} width={Math.max(0, b.x - a.x)} height={Math.max(0, b.y - a.y)} />
      <path className="cut" d={pen.line({ x: cut.edge, y: cut.y1 }, { x: cut.edge, y: cut.y2 })} />
    </g>
  );
}
