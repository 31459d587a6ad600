/**
 * Draws a layout's labels and numbers. Each carries the first event at which it is true, for uncovering the diagram
 * step by step.
 */
import { badgeRadius } from '../labels/label-places.ts';
import type { SpaceTimeLayout } from '../layout/layout.ts';
import { LabelMark } from './label-mark.tsx';
import { penOf } from './pen.ts';

export function Words({ layout }: { layout: SpaceTimeLayout }) {
  const pen = penOf(layout.direction);
  return (
    <>
      {layout.events.map(({ index, badge, badgeAt }) => {
        if (!badgeAt) return null;
        const { x, y } = pen.at(badgeAt);
        return (
          <g key={index} data-since={index} aria-hidden="true">
            <circle className="badge" cx={x} cy={y} r={badgeRadius} />
            <text className="badge-text" x={x} y={y + 4}>
              {badge}
            </text>
          </g>
        );
      })}
      {layout.labels.map((label) => (
        <LabelMark key={`${label.about.kind} ${label.about.index}`} label={label} pen={pen} />
      ))}
    </>
  );
}
