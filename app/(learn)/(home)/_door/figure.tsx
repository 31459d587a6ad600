/**
 * The example's space-time diagram, up to one step. It shares the viewer's styles but not its layout, which needs a
 * measured width and would bring every kata's words to the browser.
 */
import {
  ArrowHeads,
  At,
  Event,
  firstMs,
  ifRoomy,
  ifTight,
  lanes,
  lastMs,
  Line,
  Lost,
  Message,
  partition,
  placeOf,
} from './figure-marks.tsx';
import type { FigureStep } from './steps.ts';

const ticks = [160, 165, 170, 175, 180, 185];
const strokes: Partial<Record<string, string>> = { Candidate: 'lane lane-dashed', Leader: 'lane lane-thick' };

export function Figure({ steps, index }: { steps: readonly FigureStep[]; index: number }) {
  const past = steps.slice(0, index + 1);
  const now = steps[index]!;
  const until = now === steps.at(-1) ? lastMs : now.at;
  const flights = steps.flatMap((step) => {
    const sender = past[step.message?.sentIn ?? -1];
    return sender ? [{ sender, step }] : [];
  });
  const rival = now.broken && past.find(({ role }) => role === 'Leader');
  return (
    <div className="pt-7 pb-2 @min-[44rem]:pr-5 @min-[44rem]:pl-14">
      <svg
        className="st h-60 w-full wide:h-88"
        role="img"
        aria-label={`Five nodes and their messages, after event ${index + 1} of ${steps.length}`}
      >
        <ArrowHeads />
        <Background now={now} />
        {now.broken &&
          flights.map(({ sender, step }) => (
            <Line key={step.at} from={placeOf(sender)} to={placeOf(step)} className="cone" strokeWidth="14" />
          ))}
        {lanes.map((_, node) => (
          <Lane key={node} node={node} own={past.filter((step) => step.node === node)} until={until} />
        ))}
        {past.map((step) => step.lost > 0 && <Lost key={step.at} step={step} />)}
        {flights.map((flight) => (
          <Message key={flight.step.at} {...flight} now={now.at} />
        ))}
        {past.map((step) => (
          <Event key={step.at} step={step} />
        ))}
        {rival && (
          <At place={[lanes[rival.node]!, now.at]}>
            <circle className="pair" r="9" />
            <text className="em bad" x="-14" y="-8" textAnchor="end">
              <tspan className={ifRoomy}>still </tspan>leader
            </text>
          </At>
        )}
      </svg>
    </div>
  );
}

/** The time axis, the partition, and a line at the present moment. */
function Background({ now: { at, broken } }: { now: FigureStep }) {
  const cut = { from: [partition, firstMs], to: [partition, lastMs] } as const;
  return (
    <>
      <g className={ifRoomy}>
        {ticks
          .filter((tick) => Math.abs(tick - at) > 1)
          .map((tick) => (
            <At key={tick} place={[0, tick]}>
              <line className="tick" x2="100%" />
              <text className="axis" x="-8" y="4" textAnchor="end">
                {tick === ticks[0] ? `${tick} ms` : tick}
              </text>
            </At>
          ))}
        <At place={[0, at]}>
          <path className={broken ? 'flag' : 'badge'} d="M-42 -10h36l8 10l-8 10h-36z" />
          <text className={broken ? 'flag-text' : 'badge-text'} x="-22" y="4">
            {at}
          </text>
        </At>
      </g>
      <Line {...cut} className="stroke-ochre-soft" strokeWidth="12" />
      <Line {...cut} className="cut" />
      <text className="dim" x={`${partition}%`} y="-10" textAnchor="middle">
        <tspan className={ifRoomy}>partition</tspan>
        <tspan className={ifTight}>cut</tspan>
      </text>
      <Line from={[0, at]} to={[100, at]} className={broken ? 'rule' : 'stroke-line-strong'} />
    </>
  );
}

/** `own`: the node's steps so far. */
function Lane({ node, own, until }: { node: number; own: readonly FigureStep[]; until: number }) {
  const x = lanes[node]!;
  const roles = [{ role: 'Follower', at: firstMs }, ...own].filter(({ role }, nth, all) => role !== all[nth - 1]?.role);
  return (
    <>
      <text className="head" x={`${x}%`} y="-10" textAnchor="middle">
        Node {node}
      </text>
      <Line from={[x, until]} to={[x, lastMs]} className="tick" strokeWidth="2" />
      {roles.map(({ role, at }, nth) => (
        <Line key={at} from={[x, at]} to={[x, roles[nth + 1]?.at ?? until]} className={strokes[role] ?? 'lane'} />
      ))}
    </>
  );
}

export function Legend({ broken }: { broken: boolean }) {
  const signs = {
    candidate: strokes['Candidate'],
    leader: strokes['Leader'],
    ...(broken && { 'what led to it': 'cone' }),
  };
  return (
    <figcaption className="flex flex-wrap gap-x-4 px-4 text-12 text-ink-3">
      <span>Time runs down.</span>
      <span className={ifRoomy}>Heartbeats are not drawn.</span>
      {Object.entries(signs).map(([meaning, look]) => (
        <span key={meaning} className={`flex items-center gap-1.5 ${look === 'cone' ? ifRoomy : ''}`}>
          <svg className="st" width="21" height="10" aria-hidden="true">
            <path className={look} strokeWidth="10" d={look === 'cone' ? 'M5 5h11' : 'M0 5h21'} />
          </svg>
          {meaning}
        </span>
      ))}
    </figcaption>
  );
}
