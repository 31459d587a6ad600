/** The lanes' names, groups and clocks: above the lanes, or to their left if time runs to the right. */
import type { SpaceTimeLayout } from '../layout/layout.ts';
import { round } from '../shapes/geometry.ts';
import { clockRow, groupRow } from '../shapes/heads.ts';
import type { Pen } from './pen.ts';

export function Heads({ layout: { heads, groups }, pen }: { layout: SpaceTimeLayout; pen: Pen }) {
  const turned = pen.direction === 'right';
  const past = groups.length > 0 ? groupRow : 0;
  const at = (x: number, line: number) =>
    turned
      ? ({ x: Math.max(12, past + 2), y: x + 4 + line * clockRow, textAnchor: 'start' } as const)
      : ({ x, y: 15 + past + line * clockRow, textAnchor: 'middle' } as const);
  return (
    <g aria-hidden="true">
      {groups.map(({ x1, x2, text }) => {
        const middle = round((x1 + x2) / 2);
        const bracket = [
          { x: x1, y: 20 },
          { x: x1, y: 16.5 },
          { x: x2, y: 16.5 },
          { x: x2, y: 20 },
        ];
        return (
          <g key={x1}>
            <path className="bracket" d={pen.path(...bracket)} />
            <text
              className="word em"
              textAnchor="middle"
              transform={turned ? `translate(12 ${middle}) rotate(-90)` : `translate(${middle} 12)`}
            >
              {text}
            </text>
          </g>
        );
      })}
      {heads.map(({ node, x, text, isFold, clock }) => (
        <g key={node}>
          <text className={isFold ? 'dim' : 'head'} {...at(x, 0)}>
            {text}
          </text>
          {clock.map((line, place) => (
            <text key={line} className="small held" {...at(x, place + 1)}>
              {line}
            </text>
          ))}
        </g>
      ))}
    </g>
  );
}
