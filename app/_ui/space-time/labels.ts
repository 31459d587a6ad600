/**
 * Where words stand. Every text has several places beside its event or its line, and several lengths; the first that covers nothing is
 * taken, and what matters most chooses first. A text that finds none is not written: whoever lays out gives it more room and asks again.
 */
import { type Box, overlap, type Point } from './geometry.ts';
import { type Anchor, badgeRadius, candidates } from './label-places.ts';
import type { Obstacles } from './obstacles.ts';
import type { Direction } from './sizes.ts';
import { textWidth } from './text-width.ts';

/** What a text is about. */
export type About =
  | { kind: 'event'; index: number }
  /** By place among the layout's messages. */
  | { kind: 'line'; index: number }
  | { kind: 'rival'; index: number }
  | { kind: 'cut'; index: number }
  | { kind: 'break'; index: number };

export interface Label extends Box {
  about: About;
  text: readonly string[];
  /** Pixels. */
  size: number;
  align: 'start' | 'middle' | 'end';
  /** It says what breaks the rule. */
  broken: boolean;
  /** The event from which on it is true. */
  since: number;
  /** It explains, and is no cause. */
  faint?: boolean;
  /** It hides the lanes beneath it. */
  ground?: boolean;
}

export interface Wanted {
  about: About;
  since: number;
  /** The message, by its place, that says the same: these words are for where it found no place. */
  unless?: number;
  broken?: boolean;
  /** Of an event that is no cause: written where there is room, and never given any. */
  faint?: boolean;
  /** The same from the longest to the shortest; each a list of lines. */
  variants: readonly (readonly string[])[];
  /** Where none of them finds room, wherever: rather a few words that say it all than the first half of a sentence. */
  brief?: readonly (readonly string[])[];
  size: number;
  /** A number that stands between its event and its text. */
  badge: boolean;
  anchor: Anchor;
  /** A second place for the same texts. */
  under?: Anchor;
}

export interface Placed {
  label: Label | null;
  /** The middle of the number's disc. */
  badge: Point | null;
  found: boolean;
  /** Whether it is the longest of its texts; where there are brief ones, whether it is none of these. */
  whole: boolean;
}

const badgeRoom = 2 * badgeRadius + 5;
const lineHeight = 1.25;

/** Finds the text's place and keeps it free from then on. A number that finds no room beside its text stands on the other side. */
export function place(wanted: Wanted, obstacles: Obstacles, direction: Direction): Placed {
  const { variants, badge } = wanted;
  for (const one of triesOf(wanted)) {
    for (const [rank, text] of one.variants.entries()) {
      const found = find(one, text, obstacles, direction);
      if (found) return kept(obstacles, wanted.brief ? Number(one.variants === wanted.brief) : rank, found);
    }
  }
  if (!badge) return nowhere;
  for (const [rank, text] of variants.entries()) {
    const words = find({ ...wanted, badge: false }, text, obstacles, direction);
    const number = words && find(wanted, [], obstacles, direction, words.box);
    if (number) return kept(obstacles, rank, words, number);
  }
  const number = find(wanted, [], obstacles, direction) ?? find(wanted, [], obstacles, direction, undefined, true);
  return number ? { ...kept(obstacles, 1, number), found: false } : nowhere;
}

/** A shorter text beside its event is better than a longer one far from it, unless it leaves out what matters. */
function triesOf(wanted: Wanted): Wanted[] {
  const { anchor, under, brief } = wanted;
  const far = anchor.kind === 'point' && anchor.far ? [{ ...wanted, anchor: { ...anchor, outs: anchor.far } }] : [];
  const all = [wanted, ...(under ? [{ ...wanted, anchor: under }] : []), ...far];
  return brief ? [...all, ...all.map((one) => ({ ...one, variants: brief }))] : all;
}

const nowhere: Placed = { label: null, badge: null, found: false, whole: false };

interface Found {
  box: Box;
  label: Label | null;
  badge: Point | null;
}

function kept(obstacles: Obstacles, rank: number, ...parts: readonly Found[]): Placed {
  for (const { box } of parts) obstacles.addBox(box);
  const [first, second] = parts;
  return { label: first!.label, badge: second?.badge ?? first!.badge, found: true, whole: rank === 0 };
}

/** `taken`: room that is promised, but not kept yet; `isOver`: it may lie on lines. */
function find(
  wanted: Wanted,
  text: readonly string[],
  obstacles: Obstacles,
  direction: Direction,
  taken?: Box,
  isOver = false,
): Found | null {
  const { badge, size, about, since, anchor, broken = false, faint } = wanted;
  const ground = anchor.kind === 'under';
  const words = { x: Math.max(0, ...text.map((line) => textWidth(line, size))), y: text.length * size * lineHeight };
  const gap = text.length === 0 ? 2 * badgeRadius : badgeRoom;
  const block = badge ? { x: words.x + gap, y: Math.max(words.y, 2 * badgeRadius) } : words;
  const extent = direction === 'down' ? block : { x: block.y, y: block.x };
  for (const { x, y, side } of candidates(wanted, extent, direction, taken !== undefined)) {
    const box = { x1: x - extent.x / 2, x2: x + extent.x / 2, y1: y - extent.y / 2, y2: y + extent.y / 2 };
    if ((taken && overlap(taken, box)) || (isOver ? obstacles.isCovered(box) : obstacles.isTaken(box, ground)))
      continue;
    if (anchor.kind === 'along' && obstacles.isAnothers(box, anchor.line)) continue;
    const badgeFirst = direction === 'right' || side > 0;
    const inner = badge ? withoutBadge(box, gap, direction, badgeFirst) : box;
    const align = anchor.kind !== 'point' ? 'middle' : badgeFirst ? 'start' : 'end';
    return {
      box,
      label: text.length === 0 ? null : { ...inner, about, text, size, align, broken, since, faint, ground },
      badge: badge ? badgeIn(box, direction, badgeFirst) : null,
    };
  }
  return null;
}

function withoutBadge(box: Box, gap: number, direction: Direction, badgeFirst: boolean): Box {
  if (direction === 'right') return { ...box, y1: box.y1 + gap };
  return badgeFirst ? { ...box, x1: box.x1 + gap } : { ...box, x2: box.x2 - gap };
}

function badgeIn({ x1, x2, y1, y2 }: Box, direction: Direction, badgeFirst: boolean): Point {
  if (direction === 'right') return { x: (x1 + x2) / 2, y: y1 + badgeRadius };
  return { x: badgeFirst ? x1 + badgeRadius : x2 - badgeRadius, y: (y1 + y2) / 2 };
}
