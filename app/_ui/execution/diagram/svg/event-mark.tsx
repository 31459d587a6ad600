/**
 * One event: a dot on its lane, a square if its kata asks for one, or a diamond with its number if it breaks the rule.
 */
import type { Relation } from '#ui/execution/story/happened-before.ts';
import { round } from '../shapes/geometry.ts';
import { diamondOf, type EventMark as Mark } from '../shapes/marks.ts';
import type { Measures } from '../shapes/sizes.ts';
import type { Pen } from './pen.ts';

interface EventMarkProps {
  mark: Mark;
  measures: Measures;
  /** The relation to the event under the pointer. Null if there is none, or if this is a network event. */
  relation: Relation | null;
  pen: Pen;
}

export function EventMark({ mark, measures, relation, pen }: EventMarkProps) {
  const { badge, broken, sign } = mark;
  const { x, y } = pen.at(mark);
  const radius = measures.event;
  const diamond = diamondOf(radius);
  const look = `event ${eventClass(mark.lit, relation)}`;
  const half = radius + 0.5;
  return (
    <g>
      {!broken && sign === 'dot' && <circle className={look} cx={x} cy={y} r={radius} />}
      {!broken && sign === 'square' && (
        <rect className={look} x={round(x - half)} y={round(y - half)} width={half * 2} height={half * 2} />
      )}
      {mark.paired && sign === 'square' && (
        <rect
          className="pair"
          x={round(x - half - 4.5)}
          y={round(y - half - 4.5)}
          width={half * 2 + 9}
          height={half * 2 + 9}
        />
      )}
      {mark.paired && sign !== 'square' && <circle className="pair" cx={x} cy={y} r={radius + 4.5} />}
      {broken && (
        <path
          className="badge badge-broken"
          d={`M${x} ${round(y - diamond)}l${diamond} ${diamond}l${-diamond} ${diamond}l${-diamond} ${-diamond}z`}
        />
      )}
      {broken && measures.words && badge !== undefined && (
        <text className="badge-text badge-text-broken" x={x} y={y + 4} aria-hidden="true">
          {badge}
        </text>
      )}
      {relation === 'self' && <circle className="here" cx={x} cy={y} r={broken ? 15 : radius + 5} />}
    </g>
  );
}

/** Before: filled. After: a ring. Neither: a small grey ring. */
function eventClass(lit: boolean, relation: Relation | null): string {
  if (relation === null) return lit ? '' : 'event-faded';
  return `event-${relation}`;
}
