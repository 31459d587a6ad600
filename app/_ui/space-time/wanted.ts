/** Which words a picture needs, in the order in which they matter: where the rule broke, what its sentence cites, partitions, causes. */
import type { DiagramWords } from '../../../content/words/diagram-words.ts';
import type { MessageWords, Telling } from '../../../content/words/telling.ts';
import type { Trace } from '../../../contract/trace.ts';
import { briefVariantsOf, brokenVariantsOf, roomy, variantsOf } from './event-label.ts';
import type { Wanted } from './labels.ts';
import { type EventMark, reachOf } from './marks.ts';
import type { MessageLine } from './messages.ts';
import type { Marks } from './picture-marks.ts';
import type { Direction, Measures } from './sizes.ts';

export interface Speech {
  telling: Telling;
  measures: Measures;
  direction: Direction;
  /** Pixels between two lanes. */
  gap: number;
  /** What the other half of the pair is, at the moment when the rule breaks: "still leader of term 1". */
  rival: readonly string[];
  /** Long traces have words at events, and at the messages of cited ones only. */
  brief: boolean;
  trace: Trace;
  diagram: DiagramWords;
  /** Matches the spaces at which a label may break. */
  spaces: RegExp;
}

/** Lanes closer than this need smaller letters. */
const tight = 110;
const large = 12;
const small = 11;
/** Pixels further out at which an event's words may stand, too; those of the broken rule go with its line, which leads to them. */
const nearby = [14, 28];
const alongTheRule = [60, 95, 130, 170];
/** Of a partition's band, the middle of which is its cut edge. */
const besideTheEdge = [0.25, 0.75, 0.5];
/** Pixels that there are beside an outer lane, at least, where lanes are far apart. */
const besideOuter = 100;
/** Pixels that a number takes from its event's text. */
const numberRoom = 22;

export function wantedWords(marks: Marks, speech: Speech): Wanted[] {
  const { events, messages } = marks;
  const cited = new Set(events.filter(isCited).map(({ index }) => index));
  const lit = events.filter((mark) => mark.lit);
  const concerns = ({ send = -1, receive = -1 }: MessageLine) => cited.has(send) || cited.has(receive);
  const said = new Map<number, { text: string; line: number }>();
  const lost = new Set<number | undefined>();
  const lines = messages.flatMap((line, index) => {
    if (speech.brief && !concerns(line)) return [];
    const isLost = line.fate === 'lost' && !line.lit;
    // Once is enough for all that an event sent in vain.
    const wanted = isLost && lost.has(line.send) ? null : ofLine(line, index, speech);
    if (isLost) lost.add(line.send);
    if (wanted && line.lit && line.send !== undefined)
      said.set(line.send, { text: speech.telling.message(line.message)!.label, line: index });
    return wanted ? [{ wanted, isNear: concerns(line) }] : [];
  });
  const others = lit.filter((mark) => !isCited(mark)).map((mark) => ofEvent(mark, marks, speech));
  const own = others.filter(({ variants }) => variants.length > 0);
  // What an event did next stands on its message already, if that finds room.
  const twice = ({ about, variants }: Wanted) => variants[0]![0] === said.get(about.index)?.text;
  return [
    ...lit
      .filter(isCited)
      .toSorted((a, b) => Number(b.broken) - Number(a.broken))
      .map((mark) => ofEvent(mark, marks, speech)),
    ...ofMoments(marks, speech),
    ...own.filter((wanted) => !twice(wanted)),
    ...lines.filter(({ isNear }) => isNear).map(({ wanted }) => wanted),
    ...lines.filter(({ isNear }) => !isNear).map(({ wanted }) => wanted),
    ...own.filter(twice).map((wanted) => ({ ...wanted, unless: said.get(wanted.about.index)?.line })),
    ...(speech.brief ? [] : events.filter((mark) => explains(mark, messages, speech))).map((mark) => ({
      ...ofEvent(mark, marks, speech),
      faint: true,
    })),
  ];
}

/** Whether an event that is not a cause still gets a label. */
const explains = (mark: EventMark, messages: readonly MessageLine[], { diagram, trace }: Speech): boolean =>
  !mark.lit && diagram.explains(trace.events[mark.index]!, () => isMeanwhile(mark, messages));

/** An event of the sender's, after it sent a message of the story and before that arrived. */
const isMeanwhile = ({ index, x }: EventMark, messages: readonly MessageLine[]): boolean =>
  messages.some((line) => line.lit && line.from.x === x && line.send! < index && index < line.receive!);

const isCited = ({ badge, broken }: EventMark): boolean => badge !== undefined || broken;

/** The other half of a broken pair, partitions, and what was folded away. */
function ofMoments(
  { events, lanes, rivals, cuts, breaks, span }: Marks,
  { rival, measures, direction }: Speech,
): Wanted[] {
  // Between each two lanes, or beside the only one: near the event that the story is about.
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
          ...{ ...common, size: small, about: { kind: 'break', index }, since: next, variants: [[what]] },
          anchor: { kind: 'within', box: { x1: span.x1, x2: span.x2, y1: y - 16, y2: y + 16 }, parts: gaps },
          under: direction === 'down' ? { kind: 'under', at, off: 0, x1: span.x1, x2: span.x2 } : undefined,
        },
      ];
    }),
  ];
}

function ofEvent(mark: EventMark, { span, rule }: Marks, speech: Speech): Wanted {
  const { telling, measures, gap, direction, brief, spaces } = speech;
  const badge = mark.badge !== undefined && !mark.broken;
  const reach = reachOf(mark, measures);
  const size = gap < tight ? small : large;
  const width = gap - reach - 13;
  // Its number may stand beside the text or on the other side.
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
    anchor: {
      kind: 'point',
      at: mark,
      off: reach + 4,
      first: mark.x < (span.x1 + span.x2) / 2 ? 'left' : 'right',
      // Far from its event, a text without a number seems to be another's.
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

/** One name for one kind of message within a picture: a shorter one is part of the whole, "RequestVote" and not "asks". */
function namesIn({ label, brief }: MessageWords, gap: number): string[] {
  if (gap < roomy) return [brief];
  return [...new Set([label, label.includes(brief) ? brief : label.split(',')[0]!])];
}

/** Causes and all of a payment's calls are named. Lost messages are no cause, but where there is room it is said what became of them. */
function ofLine(line: MessageLine, index: number, { telling, gap, diagram }: Speech): Wanted | null {
  const words = telling.message(line.message);
  const lost = line.fate === 'lost';
  const isNamed = line.lit || diagram.labelsEveryMessage;
  if (!words || !(isNamed || (lost && gap >= roomy))) return null;
  const state = lost ? 'lost' : line.duplicate ? 'duplicate' : line.late ? 'late' : '';
  const said = (text: string) => [[text, state].filter(Boolean).join(', ')];
  const whole = [...namesIn(words, gap).map(said), ...(state ? [[state]] : [])];
  const variants = isNamed ? whole : [[state]];
  const since = line.send ?? line.receive ?? 0;
  return {
    about: { kind: 'line', index },
    since,
    variants,
    size: small,
    badge: false,
    anchor: { kind: 'along', line },
  };
}
