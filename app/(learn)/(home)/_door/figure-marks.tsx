/** The marks of the front door's figure. Positions are percentages, so it fits any width before a script has run. */
import type { ComponentProps, ReactNode } from 'react';
import type { FigureStep } from './steps.ts';

/** Percent from the left, and virtual milliseconds. */
export type FigurePoint = readonly [across: number, at: number];

export const lanes = [9, 27, 45, 66, 83] as const;
export const partition = 55.5;
export const firstMs = 159;
export const lastMs = 189;

// These classes show an element depending on whether the figure has room.
export const ifRoomy = '@max-[44rem]:hidden';
export const ifTight = '@min-[44rem]:hidden';

export const placeOf = ({ node, at }: FigureStep): FigurePoint => [lanes[node]!, at];
const down = (at: number): string => `${((100 * (at - firstMs)) / (lastMs - firstMs)).toFixed(2)}%`;

type LineProps = { from: FigurePoint; to: FigurePoint } & Omit<ComponentProps<'line'>, 'from' | 'to'>;

export const Line = ({ from, to, ...rest }: LineProps) => (
  <line x1={`${from[0]}%`} y1={down(from[1])} x2={`${to[0]}%`} y2={down(to[1])} {...rest} />
);

/** Its children measure in pixels from this place. */
export const At = ({ place, children }: { place: FigurePoint; children: ReactNode }) => (
  <svg x={`${place[0]}%`} y={down(place[1])} overflow="visible">
    {children}
  </svg>
);

/** The message that arrives in `step`, as far as it has come by `now`. */
export function Message({ sender, step, now }: { sender: FigureStep; step: FigureStep; now: number }) {
  const from = placeOf(sender);
  const to = placeOf(step);
  const along = (part: number): FigurePoint => [from[0] + (to[0] - from[0]) * part, from[1] + (to[1] - from[1]) * part];
  // A message that has only just left still shows.
  const flown = Math.min(1, Math.max(1.5, now - sender.at) / (step.at - sender.at));
  const className = step.message?.isVote ? 'message message-grant' : 'message';
  if (flown < 1)
    return (
      <>
        <Line from={from} to={along(flown)} className={className} />
        <At place={along(flown)}>
          <circle className="restart" r="3" />
        </At>
      </>
    );
  return (
    <>
      <Line from={from} to={to} className={className} markerEnd={`url(#arrow-${step.number > 0 ? 'badge' : 'dot'})`} />
      {step.message?.isCopy && (
        <At place={along(0.7)}>
          <text className="em" x="-12" y="12" textAnchor="end">
            <tspan className={ifRoomy}>duplicate</tspan>
            <tspan className={ifTight}>copy</tspan>
          </text>
        </At>
      )}
    </>
  );
}

/** An arrow's head stops short of the dot or the badge that it points at. */
export const ArrowHeads = () =>
  Object.entries({ dot: 5, badge: 9 }).map(([name, radius]) => (
    <marker key={name} id={`arrow-${name}`} orient="auto" markerUnits="userSpaceOnUse" overflow="visible">
      <path className="arrow arrow-grant" d={`M${-radius} 0l-11 -4.5v9z`} />
    </marker>
  ));

/** One line for all the messages that a step loses to the partition. */
export function Lost({ step }: { step: FigureStep }) {
  const end: FigurePoint = [partition, step.at + 2.5];
  return (
    <>
      <Line from={placeOf(step)} to={end} className="message message-faded" />
      <At place={end}>
        <path className="lost" d="M-4 -4l8 8m0 -8l-8 8" />
        <text className={`dim ${ifRoomy}`} x={placeOf(step)[0] < partition ? -28 : 28} y="-11" textAnchor="middle">
          lost
        </text>
      </At>
    </>
  );
}

export function Event({ step }: { step: FigureStep }) {
  const { node, number, broken, message } = step;
  // The sides on which this schedule leaves room.
  const isLeft = number === 0 && [0, 1, 3].includes(node);
  const gap = step.role === 'Follower' ? 8 : 14;
  const top = message?.isCopy ? -23 : node !== 1 ? -5 : message ? 18 : -19;
  const look = (row: number) => `${row === 0 && step.role !== 'Follower' ? 'em' : 'sub'} ${broken ? 'bad' : ''}`;
  const words = (lines: readonly string[], shown: string, y: number) =>
    lines.map((line, row) => (
      <text
        key={line}
        className={`${look(row)} ${shown}`}
        x={isLeft ? -gap : gap}
        y={y + 15 * row}
        textAnchor={isLeft ? 'end' : 'start'}
      >
        {line}
      </text>
    ));
  return (
    <At place={placeOf(step)}>
      {broken ? (
        <path className="badge-broken" d="M0 -11l11 11l-11 11l-11 -11z" />
      ) : (
        <circle className="event" r={number > 0 ? 10 : 5} />
      )}
      {number > 0 && (
        <text className={`badge-text ${broken ? 'badge-text-broken' : ''}`} y="4">
          {number}
        </text>
      )}
      {words(step.label, ifRoomy, top)}
      {words(step.brief, ifTight, message ? top : -5)}
    </At>
  );
}
