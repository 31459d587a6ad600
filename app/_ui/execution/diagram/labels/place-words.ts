/**
 * Places a diagram's labels. If an important label does not fit, or a line runs through an event, that event gets more
 * room and the layout runs again. Small diagrams, which people read in full, get several rounds; traces of thousands of
 * events get one.
 */
import type { Telling } from '#content/words/telling.ts';
import { bisect } from '#ui/execution/story/bisect.ts';
import { barHalf } from '../shapes/bars.ts';
import { around, type Box } from '../shapes/geometry.ts';
import type { Lane } from '../shapes/lanes.ts';
import { reachOf } from '../shapes/marks.ts';
import { layoutMarks, type Marks, type Plan } from '../shapes/picture-marks.ts';
import { breakingSpaces } from '../shapes/text-width.ts';
import { type Label, place } from './labels.ts';
import { Obstacles } from './obstacles.ts';
import { wantedWords } from './wanted.ts';

const mostRounds = 7;
/** Up to this many events, every cause gets its label, however much room that takes. */
const fewEvents = 40;
/**
 * Up to this many events, events move out of the way of passing lines. With more, some line always hits one, and every
 * round would be used.
 */
const untangledEvents = 200;
const manyEvents = 1500;
/** Tightening costs up to two layouts per event, and a longer diagram scrolls anyway. */
const tightenedEvents = 20;

export function placeWords(plan: Plan, telling: Telling | null) {
  const room = new Map<number, number>();
  const { trace, measures, options } = plan;
  let laidOut = layoutMarks(plan, room);
  if (!telling) return { ...laidOut, labels: [] };
  // Folded events take no room, but each layout still reads them.
  const drawn = trace.events.length - Math.min(plan.folded.size + plan.hidden.size, untangledEvents);
  const rounds = trace.events.length > manyEvents ? 1 : mostRounds;
  for (let round = 1; ; round++) {
    const { marks } = laidOut;
    const pierced = round < rounds && trace.events.length <= untangledEvents ? piercedBy(marks) : [];
    const everyCause = round <= 4 && drawn <= fewEvents;
    // Labels are most of a round's cost. They can wait if another round is certain and none of them may ask for room.
    const mayAsk = everyCause || plan.broken !== undefined || marks.events.some(({ badge }) => badge !== undefined);
    const canWait = pierced.length > 0 && !options.height && !mayAsk;
    const { labels, crowded } = canWait ? { labels: [], crowded: [] } : speak(plan, marks, telling, everyCause);
    if (round >= rounds || crowded.length + pierced.length === 0 || options.height) {
      const spoken = { ...laidOut, labels };
      return options.tight && drawn <= tightenedEvents ? tightened(plan, telling, room, spoken) : spoken;
    }
    for (const index of pierced) room.set(index, (room.get(index) ?? 0) + measures.row * 0.35);
    for (const index of crowded) {
      room.set(index, (room.get(index) ?? 0) + measures.row * 0.6);
      room.set(index + 1, (room.get(index + 1) ?? 0) + measures.row * 0.6);
    }
    laidOut = layoutMarks(plan, room);
  }
}

type Spoken = ReturnType<typeof layoutMarks> & { labels: Label[] };

/**
 * Takes back room that bought nothing: a round gives room to every crowded event, although some labels never fit and
 * others fit once a neighbour has moved.
 */
function tightened(plan: Plan, telling: Telling, given: ReadonlyMap<number, number>, roomy: Spoken): Spoken {
  let room = given;
  let best = roomy;
  for (const [index, pixels] of given)
    for (const less of [0, pixels / 2]) {
      const tried = new Map(room).set(index, less);
      const laidOut = layoutMarks(plan, tried);
      const spoken = { ...laidOut, labels: speak(plan, laidOut.marks, telling, false).labels };
      if (!isAsClear(spoken, best)) continue;
      room = tried;
      best = spoken;
      break;
    }
  return best;
}

function isAsClear(one: Spoken, other: Spoken): boolean {
  const letters = ({ labels }: Spoken) => labels.flatMap(({ text }) => text).join(' ').length;
  const numbers = ({ marks }: Spoken) => marks.events.filter(({ badgeAt }) => badgeAt).length;
  return (
    letters(one) >= letters(other) &&
    numbers(one) >= numbers(other) &&
    piercedBy(one.marks).length <= piercedBy(other.marks).length
  );
}

/** `crowded` lists the events whose label, or whose message's label, did not fit. */
function speak(plan: Plan, all: Marks, telling: Telling, everyCause: boolean): { labels: Label[]; crowded: number[] } {
  const { trace, diagram, rivals, measures, options, broken, gap, foldedLanes } = plan;
  const direction = options.direction ?? 'down';
  const marks = options.labelledTo === undefined ? all : upTo(options.labelledTo, all);
  const obstacles = obstaclesOf(plan, marks);
  const brief = trace.events.length > manyEvents;
  const spaces = breakingSpaces(diagram.numberedNouns);
  const speech = {
    trace,
    foldedLanes,
    diagram,
    telling,
    measures,
    direction,
    gap,
    rival: rivals.labels,
    brief,
    spaces,
  };
  const labels: Label[] = [];
  const crowded: number[] = [];
  /** The indices of the messages that have a label. */
  const spoken = new Set<number>();
  const byIndex = new Map(marks.events.map((mark) => [mark.index, mark]));
  for (const wanted of wantedWords(marks, speech)) {
    const { about, unless } = wanted;
    if (unless !== undefined && spoken.has(unless)) continue;
    const { label, badge, found, whole } = place(wanted, obstacles, direction);
    const mark = about.kind === 'event' ? byIndex.get(about.index) : undefined;
    if (label) labels.push(label);
    if (label && about.kind === 'line') spoken.add(about.index);
    if (mark && badge) mark.badgeAt = badge;
    if (wanted.faint) continue;
    const line = about.kind === 'line' && everyCause ? marks.messages[about.index] : undefined;
    // The fields of a message that a cited event sent or received may hold the bug.
    const ends = line && wanted.brief ? [line.send, line.receive].map((end) => byIndex.get(end ?? -1)) : [mark];
    const isCited = ends.some((end) => end?.badge !== undefined || end?.broken === true);
    // The violation gets its whole label, however much room that takes.
    if (wanted.variants.length === 0 || (found && (whole || !(mark?.broken || (isCited && everyCause))))) continue;
    if (mark && (isCited || everyCause)) crowded.push(mark.index);
    if (about.kind === 'rival' && broken !== undefined) crowded.push(broken);
    // Without its count, a fold would look like a time in which nothing happened.
    if (about.kind === 'break') crowded.push(wanted.since);
    if (line && (line.lit || diagram.labelsEveryMessage)) crowded.push(line.receive ?? line.send!);
  }
  return { labels, crowded: [...new Set(crowded)] };
}

function upTo(y: number, marks: Marks): Marks {
  const { events, messages } = marks;
  // Labels name messages by their index.
  const count = messages.findLastIndex(({ from }) => from.y <= y) + 1;
  return { ...marks, events: events.filter((mark) => mark.y <= y), messages: messages.slice(0, count) };
}

function obstaclesOf({ measures, options }: Plan, marks: Marks): Obstacles {
  const { events, messages, lanes, cuts, rule, rivals, span, breaks } = marks;
  const obstacles = new Obstacles({ x1: measures.axis + 2, x2: options.width - 2, y1: span.y1 - 22, y2: span.y2 });
  for (const mark of events) obstacles.addBox(around(mark, reachOf(mark, measures)));
  for (const at of rivals) obstacles.addBox(around(at, measures.event + 6));
  for (const line of messages) obstacles.addMessage(line.loop ?? line);
  for (const lane of lanes) {
    for (const box of [...strokesOf(lane), ...recordsOf(lane)]) obstacles.addLane(box);
    for (const { y1, y2 } of lane.pauses) obstacles.addBox({ x1: lane.x - 8, x2: lane.x + 8, y1, y2 });
  }
  for (const { x, y1, y2 } of marks.bars) obstacles.addLane({ x1: x - barHalf, x2: x + barHalf, y1, y2 });
  for (const { edge, y1, y2 } of cuts) obstacles.addLine({ from: { x: edge, y: y1 }, to: { x: edge, y: y2 } });
  if (rule) obstacles.addLine({ from: { x: rule.x1, y: rule.y }, to: { x: rule.x2, y: rule.y } });
  for (const { y } of breaks)
    for (const { x } of lanes) obstacles.addBox({ x1: x - 8, x2: x + 8, y1: y - 6, y2: y + 6 });
  return obstacles;
}

/** What a lane covers: half its width to either side. */
const strokesOf = ({ x, strokes }: Lane): Box[] =>
  strokes.map(({ look, y1, y2 }) => ({ x1: x - halfWidths[look], x2: x + halfWidths[look], y1, y2 }));

const recordsOf = ({ records }: Lane): Box[] => records.map(({ x, y1, y2 }) => ({ x1: x - 4, x2: x + 4, y1, y2 }));

const halfWidths = { plain: 1, dashed: 3, thick: 4, down: 1, judge: 1, fold: 5 };

/** Pixels between a line and the middle of an event. */
const clearance = 6;

/**
 * Finds message lines that run through an event of another lane, which then seems to have sent or received them.
 * Returns the events that need more room above them to clear the line: that event, or the next one.
 */
function piercedBy({ messages, events }: Pick<Marks, 'messages' | 'events'>): number[] {
  const pierced = new Set<number>();
  for (const { from, to, send, receive } of messages) {
    const left = Math.min(from.x, to.x);
    const right = Math.max(from.x, to.x);
    for (let place = bisect(events, ({ y }) => y < from.y - clearance); place < events.length; place++) {
      const { x, y, index } = events[place]!;
      if (y > to.y + clearance) break;
      if (index === send || index === receive || x <= left + 1 || x >= right - 1) continue;
      const crossing = from.y + ((to.y - from.y) * (x - from.x)) / (to.x - from.x);
      if (Math.abs(crossing - y) < clearance) pierced.add(crossing > y ? index + 1 : index);
    }
  }
  return [...pierced];
}
