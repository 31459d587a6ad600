/** The diagram's signs, in the viewer's styles. */
import type { Line, Mark } from '#contract/game/steering.ts';
import { type Point, round, type Segment, towards } from '../diagram/shapes/geometry.ts';
import { type Label, labelLine } from './labels.ts';
import { axisWidth } from './layout.ts';

export const pathOf = ({ from, to }: Segment): string => `M${from.x} ${from.y}L${round(to.x)} ${round(to.y)}`;

export function Arrow({ from, to, answer, faded }: Segment & { answer: Line['answer']; faded: boolean }) {
  const look = faded ? 'faded' : answer === 'yes' ? 'grant' : 'plain';
  const degrees = round((Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI);
  return (
    <>
      <path className={`message message-${look}`} d={pathOf({ from, to: towards(to, from, 15) })} />
      <path
        className={`arrow arrow-${look} ${answer === 'no' ? 'arrow-refuse' : ''}`}
        transform={`translate(${to.x} ${to.y}) rotate(${degrees})`}
        d="M-7 0l-9 -3.8v7.6z"
      />
    </>
  );
}

export const LostLine = ({ from, to }: Segment) => (
  <>
    <path className="message message-faded" d={pathOf({ from, to })} />
    <path className="lost" d={`M${to.x} ${to.y}m-4.5 -4.5l9 9m0 -9l-9 9`} />
  </>
);

/** The hairline at a move's first mark, or the vermilion line at the breach. */
export function MoveLine({ move, y, width, broken }: { move: number; y: number; width: number; broken: boolean }) {
  return (
    <>
      <path className={broken ? 'rule' : 'tick'} d={`M${axisWidth} ${y}H${width}`} />
      {broken && <path className="flag" d={`M6 ${y - 10}h24l8 10l-8 10h-24z`} />}
      <text className={broken ? 'flag-text' : 'axis'} x={20} y={y + 4} textAnchor="middle">
        {move > 0 && move}
      </text>
    </>
  );
}

export function Sign({ sign, x, y }: Point & { sign: Mark['sign'] | 'breach' }) {
  switch (sign) {
    case 'breach':
      return <path className="badge badge-broken" d={`M${x} ${y - 11}l11 11l-11 11l-11 -11z`} />;
    case 'event':
      return <circle className="event" cx={x} cy={y} r={5} />;
    case 'charge':
      return <rect className="event" x={x - 6.5} y={y - 6.5} width={13} height={13} />;
    case 'crash':
    case 'restart':
      return (
        <>
          <path className="cap" d={`M${x - 8} ${y}h16`} />
          {sign === 'restart' && <circle className="restart" cx={x} cy={y} r={4.5} />}
        </>
      );
    // Their lines and their words show these.
    case 'drop':
    case 'copy':
    case 'wait':
      return null;
  }
}

export function Words({ label: { anchor, texts, box, covers }, tone }: { label: Label; tone: '' | 'bad' | 'dim' }) {
  const height = box.y2 - box.y1;
  return (
    <g textAnchor={anchor}>
      {covers.map((x) => (
        <rect key={x} className="background" x={x - 5} y={box.y1} width={10} height={height} opacity={0.8} />
      ))}
      {tone === 'bad' && (
        <rect className="background" x={box.x1} y={box.y1} width={box.x2 - box.x1} height={height} opacity={0.85} />
      )}
      {texts.map((text, line) => (
        <text
          key={line}
          className={`${line === 0 ? 'em' : 'sub'} ${tone}`}
          x={round(anchor === 'start' ? box.x1 : box.x2)}
          y={round(box.y1 + 11 + line * labelLine)}
        >
          {text}
        </text>
      ))}
    </g>
  );
}
