/**
 * Places the lane names inside the diagram's edges, and abbreviates them if they do not fit side by side. Groups go
 * above them, and wrong clocks below.
 */
import { lanesOf } from '#content/words/lanes.ts';
import { clip } from '#content/words/reading.ts';
import { clockError, groupName } from '#content/words/setting.ts';
import { counted } from '#contract/text/counted.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { namesOf } from '#ui/execution/story/names.ts';
import type { Direction, Measures } from './sizes.ts';
import { clipped, textWidth } from './text-width.ts';

export interface Head {
  node: number;
  /** The lane's position, or as near to it as the text allows. */
  x: number;
  text: string;
  isFold: boolean;
  /** How its clock is wrong, in up to two lines: "8 % fast", "12 min ahead". */
  clock: readonly string[];
}

/** A bracket over a group's lanes. */
export interface GroupHead {
  x1: number;
  x2: number;
  text: string;
}

/** Pixels for the row of groups, and for a line about a clock. */
export const groupRow = 20;
export const clockRow = 13;
/** The width of the names' column if time runs to the right. */
export const turnedHeadsWidth = 92;

/** Moves the diagram down to make room for groups and clocks. */
export function withHeadRoom(trace: Trace, measures: Measures, direction: Direction): Measures {
  if (!measures.words || direction === 'right') return measures;
  const more = (trace.groups ? groupRow : 0) + (trace.clocks ? 2 * clockRow : 0);
  return { ...measures, top: measures.top + more, heads: measures.heads + more };
}

const size = 13;
const small = 11;
const apart = 8;
/** A name this short is never clipped, so that "N126" keeps its number. */
const lettersMin = 4;

export function headsOf(
  trace: Trace,
  xs: readonly number[],
  width: number,
  direction: Direction,
  foldedLanes: ReadonlySet<number> = new Set(),
): Head[] {
  const columns = Map.groupBy(lanesOf(trace), (lane) => xs[lane]!);
  const order = [...columns.values()].map(([first]) => first!).toSorted((a, b) => xs[a]! - xs[b]!);
  const gap = order.length > 1 ? xs[order[1]!]! - xs[order[0]!]! : width;
  const clockRoom = direction === 'right' ? turnedHeadsWidth - 14 : gap - 4;
  const sharing = (node: number): number => columns.get(xs[node]!)!.length;
  const withNames = (nameOf: (node: number) => string) =>
    order.map((node): Head => {
      const text = nameOf(node);
      const isFold = foldedLanes.has(node);
      const clock = isFold ? [] : clockLines(trace, node, clockRoom);
      const half = Math.max(textWidth(text, size), ...clock.map((line) => textWidth(line, small))) / 2 + 2;
      const x = direction === 'right' ? xs[node]! : Math.max(half, Math.min(width - half, xs[node]!));
      return { node, x, text, isFold, clock };
    });
  const { head, abbreviated } = namesOf(trace);
  const full = withNames((node) => (foldedLanes.has(node) ? counted(sharing(node), 'node') : head(node)));
  if (direction === 'right' || !crowdedAmong(full)) return full.toSorted(byNode);
  // Among many lanes, even "Processor" between "B" and "C" is too long.
  const names = xs.map((_, node) => (foldedLanes.has(node) ? `+${sharing(node)}` : abbreviated(node)));
  for (;;) {
    const heads = withNames((node) => names[node]!);
    const crowded = crowdedAmong(heads);
    if (!crowded) return heads.toSorted(byNode);
    names[crowded.node] = clip(crowded.text, crowded.text.length - 1);
  }
}

/** Each line in its longest form that fits. The state's table has room for the rest. */
function clockLines(trace: Trace, lane: number, room: number): string[] {
  const { rate, briefRate, offset } = clockError(trace, lane);
  const ahead = offset.split(' ').slice(0, 2).join(' ');
  const forms = [rate ? [rate, briefRate] : [], offset ? [offset, `${ahead} ahead`, `+${ahead}`] : []];
  return forms.flatMap((texts) => texts.find((text) => textWidth(text, small) <= room) ?? []);
}

/** `gap` is the distance between two lanes, and the brackets stay between `from` and `to`. */
export function groupHeads(
  trace: Trace,
  xs: readonly number[],
  { gap, from, to }: { gap: number; from: number; to: number },
  direction: Direction,
): GroupHead[] {
  const groups = Map.groupBy(lanesOf(trace), (lane) => groupName(trace, lane));
  groups.delete('');
  const beyond = Math.min(gap / 2 - 4, 60);
  return [...groups].map(([name, lanes]) => {
    const x1 = Math.max(direction === 'right' ? from : 2, Math.min(...lanes.map((lane) => xs[lane]!)) - beyond);
    const x2 = Math.min(to - 2, Math.max(...lanes.map((lane) => xs[lane]!)) + beyond);
    return { x1, x2, text: clipped(name, small, x2 - x1) };
  });
}

const byNode = (one: Head, other: Head): number => one.node - other.node;

/** The longest name that is too near a neighbour, and could be shorter. `heads` run from left to right. */
function crowdedAmong(heads: readonly Head[]): Head | undefined {
  const touches = (one: Head, other: Head | undefined): boolean =>
    other !== undefined && Math.abs(other.x - one.x) < textWidth(one.text + other.text, size) / 2 + apart;
  return heads
    .filter((head, place) => touches(head, heads[place - 1]) || touches(head, heads[place + 1]))
    .toSorted((one, other) => other.text.length - one.text.length)
    .find(({ text }) => text.length > lettersMin);
}
