/** What is written beside an event, from the longest to the shortest: whole where lanes are far apart, else broken into lines or brief. */
import type { EventWords } from '../../../content/words/telling.ts';
import { clipped, wrapped } from './text-width.ts';

/** Lanes as far apart as this have room for whole labels. */
export const roomy = 140;

/** Pixels: less of a text says nothing. */
const leastClipped = 56;
/** Pixels: the longest of the usual words, "candidate,". */
const narrow = 68;

interface Room {
  /** Pixels between two lanes. */
  gap: number;
  /** Pixels that a line of text may have, the widest first: the outer lanes have less room beside them. */
  widths: readonly number[];
  /** Of the font. */
  size: number;
  /** Whether the verdict's sentence is about it: then anything is better than nothing. */
  cited: boolean;
  /** Matches the spaces at which a line may break. */
  spaces: RegExp;
}

/** What breaks the rule is said whole or in brief, as half of it may say the opposite: "claim left behind" of "…, yet answers 409". */
export function brokenVariantsOf(
  { label, brief }: EventWords,
  room: Room,
): { variants: string[][]; brief: string[][] } {
  return { variants: [[...label], ...folded(label, 2, room)], brief: [[brief], ...inTwo(brief, room)] };
}

/** For thousands of events at once: the short form, in one line or broken at its comma. Measuring every way to wrap them takes too long. */
export function briefVariantsOf({ label: [first], brief }: EventWords): string[][] {
  if (!first) return [];
  const short = brief === '' || brief.endsWith('…') ? first : brief;
  return short.includes(', ') ? [[short], short.split(/(?<=,) /)] : [[short]];
}

export function variantsOf({ deed, label, brief }: EventWords, room: Room): string[][] {
  const { gap, widths, size, cited } = room;
  // What it announces may be left out, and the word that announces it with it.
  const first = label[0]?.replace(/(?:,? yet|[,:])$/, '') ?? '';
  const variants: string[][] = [];
  if (first && (gap >= roomy || cited))
    variants.push([...label], ...folded(label, 2, room), [first], ...folded([first], 3, room));
  // What changed nothing has no label, and its short form says only how the node stands; cited, even that is worth saying.
  const short = brief.endsWith('…') ? first : brief;
  if (first || cited)
    variants.push([short], ...folded([short], 2, room), ...inTwo(short, room), [short.split(', ')[0]!]);
  if (cited && !first && !brief) variants.push([deed.toLowerCase()], ...folded([deed.toLowerCase()], 3, room));
  // Beside its number on a phone, an amount fits only above its currency.
  if (cited && /^[\d.,]+ [A-Z]{3}$/.test(brief)) variants.push(brief.split(' '));
  const widest = widths[0] ?? 0;
  if (cited && widest > leastClipped) variants.push([clipped(first || brief, size, widest)]);
  // Each variant is tried in dozens of places, so none is offered twice.
  const distinct = new Map(variants.map((lines) => [lines.join('\n'), lines]));
  return [...distinct.values()].filter(([line = '']) => line !== '');
}

/** Each line broken into at most so many, for each of the widths at which that can be done. */
const folded = (lines: readonly string[], most: number, { widths, size, spaces }: Room): string[][] =>
  widths.flatMap((width) => {
    const all = lines.map((line) => wrapped(line, size, width, most, spaces));
    return all.every((one) => one !== null) && all.length > 0 ? [all.flat()] : [];
  });

/** Broken between its words, however little room the lanes leave: another place may have more. */
function inTwo(text: string, { size, spaces }: Room): string[][] {
  const lines = wrapped(text, size, narrow, 2, spaces);
  return lines ? [lines] : [];
}
