/**
 * Draws a lane: its look as weight and dash, a crash as a cap, a restart as a cap and ring, a pause as hatching, and
 * skipped time as a double stroke.
 */
import type { Lane } from '../shapes/lanes.ts';
import type { Break } from '../shapes/time-scale.ts';
import { across, type Pen } from './pen.ts';

interface LaneMarkProps {
  lane: Lane;
  breaks: readonly Break[];
  /** Half the width of a cap. */
  cap: number;
  /** Id of the hatching pattern. */
  hatch: string;
  pen: Pen;
}

export function LaneMark({ lane, breaks, cap, hatch, pen }: LaneMarkProps) {
  const { x } = lane;
  const capAt = (y: number) => {
    const { from, to } = across({ x, y }, cap);
    return pen.line(from, to);
  };
  return (
    <g>
      {lane.strokes.map(({ look, y1, y2 }) => (
        <path key={y1} className={`lane lane-${look}`} d={pen.line({ x, y: y1 }, { x, y: y2 })} />
      ))}
      {lane.records.map((record, index) => (
        <path
          key={index}
          className={`lane lane-${record.look}`}
          d={pen.line({ x: record.x, y: record.y1 }, { x: record.x, y: record.y2 })}
        />
      ))}
      {lane.pauses.map(({ y1, y2 }) => (
        <path
          key={y1}
          className="paused"
          fill={`url(#${hatch})`}
          d={`${pen.path({ x: x - cap, y: y1 }, { x: x + cap, y: y1 }, { x: x + cap, y: y2 }, { x: x - cap, y: y2 })}Z`}
        />
      ))}
      {breaks.map(({ y }) => (
        <g key={y}>
          <path className="break" d={pen.line({ x: x - 7, y: y + 2.5 }, { x: x + 7, y: y - 2.5 })} />
          <path className="break-edge" d={pen.line({ x: x - 7, y }, { x: x + 7, y: y - 5 })} />
          <path className="break-edge" d={pen.line({ x: x - 7, y: y + 5 }, { x: x + 7, y })} />
        </g>
      ))}
      {lane.crashes.map((y) => (
        <path key={y} className="cap" d={capAt(y)} />
      ))}
      {lane.restarts.map((y) => {
        const at = pen.at({ x, y });
        return (
          <g key={y}>
            <path className="cap" d={capAt(y)} />
            <circle className="restart" cx={at.x} cy={at.y} r={cap * 0.55} />
          </g>
        );
      })}
    </g>
  );
}
