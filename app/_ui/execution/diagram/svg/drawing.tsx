/** Draws a layout's marks from back to front. It has no state: `relations` says what the reader points at. */
import type { Relation } from '#ui/execution/story/happened-before.ts';
import type { SpaceTimeLayout } from '../layout/layout.ts';
import { barHalf, type Bar } from '../shapes/bars.ts';
import type { CutBand } from '../shapes/cuts.ts';
import { round } from '../shapes/geometry.ts';
import type { Stretch } from '../shapes/lanes.ts';
import type { MessageLine } from '../shapes/message-line.ts';
import { textWidth } from '../shapes/text-width.ts';
import { hairlineOf } from '../shapes/ticks.ts';
import { EventMark } from './event-mark.tsx';
import { Heads } from './heads.tsx';
import { LaneMark } from './lane-mark.tsx';
import { MessageMark, type Emphasis } from './message-mark.tsx';
import { penOf, across, type Pen } from './pen.ts';
import { RequestMark } from './request-mark.tsx';
import { Words } from './words-mark.tsx';

export interface DrawingProps {
  layout: SpaceTimeLayout;
  /** Unique within the page: patterns are referred to by id. */
  id: string;
  relations?: readonly (Relation | null)[];
  /** `false` if the page pins the lane names itself. */
  heads?: boolean;
  /** `false` if the page draws the labels in a layer of their own. */
  words?: boolean;
}

export function Drawing({ layout, id, relations, heads = true, words = true }: DrawingProps) {
  const { measures, direction, breaks, rule } = layout;
  const pen = penOf(direction);
  const broken = layout.events.find((mark) => mark.broken)?.index;
  const messages = (lit: boolean) =>
    layout.messages
      .filter((line) => line.lit === lit)
      .map((line) => (
        <MessageMark
          key={keyOf(line)}
          line={line}
          pen={pen}
          measures={measures}
          emphasis={emphasisOf(line, relations)}
          atDiamond={broken !== undefined && line.receive === broken}
        />
      ));
  return (
    <>
      <pattern id={`${id}-hatch`} width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <path d="M0 0V6" className="hatch" />
      </pattern>
      <Axis layout={layout} pen={pen} />
      {layout.cuts.map((cut, index) => (
        <CutMark key={index} cut={cut} pen={pen} />
      ))}
      {layout.cone.map(({ from, to }, index) => (
        <path key={index} className="cone" strokeWidth={measures.cone} d={pen.line(from, to)} />
      ))}
      {layout.bars.map((bar, index) =>
        bar.request ? <RequestMark key={index} bar={bar} pen={pen} /> : <BarMark key={index} bar={bar} pen={pen} />,
      )}
      {heads && <Heads layout={layout} pen={pen} />}
      {rule && <Rule layout={layout} pen={pen} />}
      {messages(false)}
      {layout.lanes.map((lane) => (
        <LaneMark key={lane.node} lane={lane} breaks={breaks} cap={measures.cap} hatch={`${id}-hatch`} pen={pen} />
      ))}
      {messages(true)}
      {layout.rivals.map(pen.at).map(({ x, y }) => (
        <circle key={`${x} ${y}`} className="pair" cx={x} cy={y} r={measures.event + 4.5} />
      ))}
      {layout.events.map((mark) => (
        <EventMark
          key={mark.index}
          mark={mark}
          measures={measures}
          pen={pen}
          relation={relations?.[mark.index] ?? null}
        />
      ))}
      {words && <Words layout={layout} />}
    </>
  );
}

/** A message may arrive twice, or without a receive event. */
const keyOf = ({ id, receive, to }: MessageLine): string => `${id} ${receive ?? to.y}`;

interface Part {
  layout: SpaceTimeLayout;
  pen: Pen;
}

function Axis({ layout, pen }: Part) {
  const { axis } = layout.measures;
  const turned = pen.direction === 'right';
  return layout.ticks.map((tick) => {
    const { y, text } = tick;
    const hairline = hairlineOf(tick, axis, layout.width, layout.labels);
    const at = pen.at(turned ? { x: axis - 10, y } : { x: axis - 6, y: y + 4 });
    return (
      <g key={y} aria-hidden="true">
        <path className="tick" d={hairline.map(({ from, to }) => pen.line(from, to)).join('')} />
        <text className="axis" x={at.x} y={at.y} textAnchor={turned ? 'middle' : 'end'}>
          {text}
        </text>
      </g>
    );
  });
}

/** Where the rule breaks: a line across all lanes, with its moment on the axis. */
function Rule({ layout: { rule, measures }, pen }: Part) {
  if (!rule) return null;
  const { x1, x2, y, text } = rule;
  const turned = pen.direction === 'right';
  const half = Math.max(14, textWidth(text, 11) / 2 + 5);
  return (
    <>
      <path className="rule" d={pen.line({ x: x1, y }, { x: x2, y })} />
      {measures.axis > 0 && (
        <g aria-hidden="true">
          {turned ? (
            <rect className="flag" x={round(y - half)} y={0} width={round(half * 2)} height="18" />
          ) : (
            <path className="flag" d={`M0 ${round(y - 9)}h${round(x1 - 6)}l6 9l-6 9h${round(6 - x1)}z`} />
          )}
          <text className="flag-text" x={turned ? round(y) : round((x1 - 4) / 2)} y={turned ? 13 : round(y + 4)}>
            {text}
          </text>
        </g>
      )}
    </>
  );
}

function emphasisOf(line: MessageLine, relations?: readonly (Relation | null)[]): Emphasis {
  if (!relations) return null;
  const received = line.receive === undefined ? null : relations[line.receive];
  if (received === 'past' || received === 'self') return 'past';
  const sent = line.send === undefined ? null : relations[line.send];
  return sent === 'self' || sent === 'future' ? 'future' : 'faded';
}

/** A lease or a session: solid while its holder can count on it, hollow otherwise, with a notch for each renewal. */
function BarMark({ bar, pen }: { bar: Bar; pen: Pen }) {
  const left = bar.x - barHalf;
  const right = bar.x + barHalf;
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

/** A partition: a band between the lanes that it divides, with a cut edge. */
function CutMark({ cut, pen }: { cut: CutBand; pen: Pen }) {
  const a = pen.at({ x: cut.x1, y: cut.y1 });
  const b = pen.at({ x: cut.x2, y: cut.y2 });
  return (
    <g>
      <rect className="partition" x={a.x} y={a.y} width={Math.max(0, b.x - a.x)} height={Math.max(0, b.y - a.y)} />
      <path className="cut" d={pen.line({ x: cut.edge, y: cut.y1 }, { x: cut.edge, y: cut.y2 })} />
    </g>
  );
}
