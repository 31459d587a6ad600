/** Lists a diagram's labels by importance: the violation, the cited events, partitions, then other causes. */
import type { DiagramWords } from '#content/words/diagram-words.ts';
import type { MessageWords, Telling } from '#content/words/telling.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { type Bar, barHalf } from '../shapes/bars.ts';
import { type EventMark, reachOf } from '../shapes/marks.ts';
import type { MessageLine } from '../shapes/message-line.ts';
import type { Marks } from '../shapes/picture-marks.ts';
import type { Direction, Measures } from '../shapes/sizes.ts';
import { briefVariantsOf, brokenVariantsOf, roomy, variantsOf } from './event-label.ts';
import type { Wanted } from './labels.ts';

export interface Speech {
  telling: Telling;
  measures: Measures;
  direction: Direction;
  /** Pixels between two lanes. */
  gap: number;
  /** The variants of a rival's label at the violation: "still leader of term 1". */
  rival: readonly string[];
  /** Whether the trace is long. If so, only events and the messages of cited events get labels. */
  brief: boolean;
  trace: Trace;
  foldedLanes: ReadonlySet<number>;
  diagram: DiagramWords;
  /** Matches the spaces at which a label may break. */
  spaces: RegExp;
}

/** Lanes closer than this need smaller letters. */
const tight = 110;
const large = 12;
const small = 11;
/**
 * Further distances in pixels to try for an event's label. The violation's label may go further, because the rule's
 * line leads to it.
 */
const nearby = [14, 28];
const alongTheRule = [60, 95, 130, 170];
/** Fractions of a partition's band, whose middle is the cut edge. */
const besideTheEdge = [0.25, 0.75, 0.5];
/** The minimum room in pixels beside an outer lane, if lanes are far apart. */
const besideOuter = 100;
/** Pixels that a number takes from its event's text. */
const numberRoom = 22;

export function wantedWords(marks: Marks, speech: Speech): Wanted[] {
  const { messages } = marks;
  // In a fold, a label could not say whose event it is.
  const events = marks.events.filter(
    (mark) => isCited(mark) || !speech.foldedLanes.has(speech.trace.events[mark.index]!.node),
  );
  const cited = new Set(events.filter(isCited).map(({ index }) => index));
  const lit = events.filter((mark) => mark.lit);
  const concerns = ({ send = -1, receive = -1 }: MessageLine) => cited.has(send) || cited.has(receive);
  const said = new Map<number, { text: string; line: number }>();
  const lost = new Set<number | undefined>();
  const lines = messages.flatMap((line, index) => {
    if (speech.brief && !concerns(line)) return [];
    const isLost = line.fate === 'lost' && !line.lit;
    // One label is enough for all of an event's lost messages.
    const wanted = isLost && lost.has(line.send) ? null : ofLine(line, index, speech);
    if (isLost) lost.add(line.send);
    if (wanted && line.lit && line.send !== undefined)
      said.set(line.send, { text: speech.telling.message(line.message)!.label, line: index });
    return wanted ? [{ wanted, isNear: concerns(line) }] : [];
  });
  const bars = ofBars(speech.brief ? [] : marks.bars);
  const others = lit.filter((mark) => !isCited(mark)).map((mark) => ofEvent(mark, marks, speech));
  const own = others.filter(({ variants }) => variants.length > 0);
  // The message's label already says what the event did next, provided that it fits.
  const twice = ({ about, variants }: Wanted) => variants[0]![0] === said.get(about.index)?.text;
  const moments = ofMoments(marks, speech);
  return [
    ...lit
      .filter(isCited)
      .toSorted((a, b) => Number(b.broken) - Number(a.broken))
      .map((mark) => ofEvent(mark, marks, speech)),
    ...moments.filter(({ about }) => about.kind !== 'break'),
    ...bars.lapses,
    ...own.filter((wanted) => !twice(wanted)),
    // A fold's words are wide, and would take the place of the next event's.
    ...moments.filter(({ about }) => about.kind === 'break'),
    ...lines.filter(({ isNear }) => isNear).map(({ wanted }) => wanted),
    ...lines.filter(({ isNear }) => !isNear).map(({ wanted }) => wanted),
    ...own.filter(twice).map((wanted) => ({ ...wanted, unless: said.get(wanted.about.index)?.line })),
    ...(speech.brief ? [] : events.filter((mark) => explains(mark, messages, speech))).map((mark) => ({
      ...ofEvent(mark, marks, speech),
      faint: true,
    })),
    ...bars.names,
  ];
}

/** Pixels from a lane to a label on its left (−1) or right (1), if bars lie between them. */
const pastBars = (bars: readonly Bar[], x: number, y: number, side = -1): number =>
  Math.max(
    0,
    ...bars
      .filter((bar) => bar.laneX === x && bar.y1 < y + 20 && bar.y2 > y - 20)
      .map((bar) => side * (bar.x - x) + barHalf + (bar.request ? 6 : 4)),
  );

/** Labels for where each bar runs out, and for its start. */
function ofBars(bars: readonly Bar[]): { lapses: Wanted[]; names: Wanted[] } {
  let index = 0;
  const beside = ({ laneX: x }: Bar, y: number, since: number, variants: string[][]): Wanted => ({
    about: { kind: 'bar', index: index++ },
    since,
    variants,
    size: small,
    badge: false,
    anchor: { kind: 'point', at: { x, y }, off: 12, offLeft: pastBars(bars, x, y), first: 'left', outs: [] },
  });
  return {
    lapses: bars.flatMap((bar) =>
      bar.lapses.map(({ y, text, since }) =>
        beside(bar, y, since, [
          [`${bar.name} safe`, `until ${text}`],
          ['safe until', text],
        ]),
      ),
    ),
    names: bars.filter(({ request }) => !request).map((bar) => beside(bar, bar.y1 + 6, bar.since, [[bar.name]])),
  };
}

/** Whether an event that is not a cause still gets a label. */
const explains = (mark: EventMark, messages: readonly MessageLine[], { diagram, trace }: Speech): boolean =>
  !mark.lit && diagram.explains(trace.events[mark.index]!, () => isMeanwhile(mark, messages));

/** Whether the event falls between the send, on its lane, and the arrival of a message that is part of the story. */
const isMeanwhile = ({ index, x }: EventMark, messages: readonly MessageLine[]): boolean =>
  messages.some((line) => line.lit && line.from.x === x && line.send! < index && index < line.receive!);

const isCited = ({ badge, broken }: EventMark): boolean => badge !== undefined || broken;

/** Labels for rivals, partitions and folds. */
function ofMoments(
  { events, lanes, rivals, cuts, breaks, span }: Marks,
  { rival, measures, direction }: Speech,
): Wanted[] {
  // Tries each gap between lanes, or the side of a single lane, nearest to the violation first.
  const about = ((events.find(({ broken }) => broken)?.x ?? span.x1) - span.x1) / Math.max(1, span.x2 - span.x1);
  const gaps = lanes.length > 1 ? lanes.slice(1).map((_, place) => (place + 0.5) / (lanes.length - 1)) : [0];
  gaps.sort((a, b) => Math.abs(a - about) - Math.abs(b - about));
  const common = { size: large, badge: false };
  return [
    ...rivals.map((at, index): Wanted => ({
      ...common,
      about: { kind: 'rival', index },
      broken: true,
      since: events.findLast((mark) => mark.broken)?.index ?? 0,
      variants: rival.map((text) => [text]),
      anchor: { kind: 'point', at, off: measures.event + 10, first: 'left', outs: nearby },
    })),
    ...cuts.map((box, index): Wanted => ({
      ...common,
      about: { kind: 'cut', index },
      since: box.since,
      variants: [[box.text], ['cut off'], ['cut', 'off']],
      anchor: { kind: 'within', box, parts: besideTheEdge },
    })),
    ...breaks.flatMap(({ what, y, next }, index): Wanted[] => {
      if (what === '') return [];
      const at = { x: span.x1 + about * (span.x2 - span.x1), y };
      return [
        {
          ...common,
          size: small,
          about: { kind: 'break', index },
          since: next,
          variants: [[what]],
          anchor: { kind: 'within', box: { x1: span.x1, x2: span.x2, y1: y - 16, y2: y + 16 }, parts: gaps },
          under: direction === 'down' ? { kind: 'under', at, off: 0, x1: span.x1, x2: span.x2 } : undefined,
        },
      ];
    }),
  ];
}

function ofEvent(mark: EventMark, { span, rule, bars, lanes }: Marks, speech: Speech): Wanted {
  const { telling, measures, gap, direction, brief, spaces } = speech;
  const badge = mark.badge !== undefined && !mark.broken;
  // The records of several keys widen their lane. The first lies furthest out.
  const track = lanes.find(({ x }) => x === mark.x)?.records[0]?.x ?? mark.x;
  const reach = Math.max(reachOf(mark, measures), track === mark.x ? 0 : Math.abs(track - mark.x) + 5);
  const size = gap < tight ? small : large;
  const width = gap - reach - 13;
  // The number may go beside the text or on the other side.
  const widths = [width, ...(badge ? [width - numberRoom] : []), ...(width > besideOuter ? [besideOuter] : [])];
  const words = telling.event(mark.index);
  const room = { gap, widths, size, spaces, cited: isCited(mark) };
  const says =
    mark.broken && words.label.length > 0 && words.brief
      ? brokenVariantsOf(words, room)
      : { variants: brief && !room.cited ? briefVariantsOf(words) : variantsOf(words, room) };
  const { variants } = says;
  return {
    ...says,
    about: { kind: 'event', index: mark.index },
    since: mark.index,
    broken: mark.broken,
    variants: variants.length > 0 || !badge ? variants : [[]],
    size,
    badge,
    insists: speech.diagram.labelsEveryEvent && mark.lit && !mark.broken,
    anchor: {
      kind: 'point',
      at: mark,
      off: Math.max(reach + 4, pastBars(bars, mark.x, mark.y, 1)),
      offLeft: Math.max(reach + 4, pastBars(bars, mark.x, mark.y)),
      first: mark.x < (span.x1 + span.x2) / 2 ? 'left' : 'right',
      // Far from its event, a label without a number seems to belong to another.
      outs: isCited(mark) ? nearby : [],
      ...(mark.broken
        ? { far: alongTheRule.filter((out) => direction === 'right' || out + reach < gap - numberRoom) }
        : {}),
    },
    under:
      mark.broken && rule && direction === 'down'
        ? { kind: 'under', at: mark, off: reach + 4, x1: rule.x1 + 2, x2: rule.x2 - 2 }
        : undefined,
  };
}

/**
 * Keeps one name per kind of message within a diagram: a shorter variant is part of the full one, so "RequestVote"
 * rather than "asks".
 */
function namesIn({ label, brief }: MessageWords, gap: number, areShort: boolean): string[] {
  if (gap < (areShort ? tight : roomy)) return [brief];
  return [...new Set([label, label.includes(brief) ? brief : label.split(',')[0]!])];
}

/**
 * Causes get a label, and so does every message if the kata asks for that. Other lost messages get "lost" if there is
 * room.
 */
function ofLine(line: MessageLine, index: number, { telling, gap, diagram }: Speech): Wanted | null {
  const words = telling.message(line.message);
  const lost = line.fate === 'lost';
  const isNamed = line.lit || diagram.labelsEveryMessage;
  if (!words || !(isNamed || (lost && gap >= roomy))) return null;
  const state = lost ? 'lost' : line.duplicate ? 'duplicate' : line.late ? 'slow' : '';
  const said = (text: string) => [[text, state].filter(Boolean).join(', ')];
  const names = namesIn(words, gap, diagram.hasShortMessages);
  const addressed = line.foldedEnd ? [...names.map((name) => `${name} ${line.foldedEnd}`), line.foldedEnd] : [];
  const { fields } = words;
  const withFields = [...addressed.slice(0, -1), ...names].flatMap((name) =>
    fields ? [said(`${name} ${fields}`), [...said(name), fields]] : [],
  );
  const whole = [...[...addressed, ...names].map(said), ...(state ? [[state]] : [])];
  const says = isNamed && fields ? { variants: withFields, brief: whole } : { variants: isNamed ? whole : [[state]] };
  const since = line.send ?? line.receive ?? 0;
  return {
    about: { kind: 'line', index },
    since,
    ...says,
    size: small,
    badge: false,
    anchor: { kind: 'along', line: line.loop ?? line },
  };
}
