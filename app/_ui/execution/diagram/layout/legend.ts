/** Lays out a legend of the signs that occur in a diagram, in as few lines as fit. */
import { textWidth } from '../shapes/text-width.ts';
import type { SpaceTimeLayout } from './layout.ts';

export type Sign =
  | 'dashed'
  | 'thick'
  | 'endless'
  | 'expired'
  | 'restart'
  | 'span'
  | 'unproven'
  | 'renewal'
  | 'request'
  | 'other-request'
  | 'cone'
  | 'square'
  | 'ring'
  | 'ringed-square'
  | 'judge'
  | 'fold'
  | 'refused'
  | 'flying'
  | 'lost'
  | 'cut'
  | 'paused';

interface LegendEntry {
  sign: Sign;
  text: string;
  /** Pixels: the sign's left end, and the middle of the line. */
  x: number;
  y: number;
}

export interface Legend {
  entries: readonly LegendEntry[];
  height: number;
}

export const signWidth = 22;
const signToText = 6;
const apart = 12;
const side = 12;
const line = 20;
const textSize = 11;

export function legendOf(layout: SpaceTimeLayout, width: number): Legend {
  const entries: LegendEntry[] = [];
  let x = side;
  let y = line / 2 + 4;
  for (const [sign, text] of signsIn(layout)) {
    const room = signWidth + signToText + textWidth(text, textSize);
    if (x > side && x + room > width - side) {
      x = side;
      y = y + line;
    }
    entries.push({ sign, text, x, y });
    x += room + apart;
  }
  return { entries, height: entries.length === 0 ? 0 : y + line / 2 + 6 };
}

/** In reading order: lanes, their backgrounds, events, messages. */
function signsIn(layout: SpaceTimeLayout): [Sign, string][] {
  const { lanes, cone, events, rivals, messages, cuts, legendWords: own } = layout;
  const bars = layout.bars.filter(({ request }) => !request);
  const requests = layout.bars.filter(({ request }) => request);
  const records = lanes.flatMap((lane) => lane.records);
  const looks = new Set([...lanes.flatMap(({ strokes }) => strokes), ...records].map(({ look }) => look));
  const fates = new Set(messages.map(({ fate }) => fate));
  const pair = events.find(({ paired }) => paired);
  const refused = (records.length > 0 && own.refusedWithRecords) || 'refused';
  const signs: [sign: Sign, text: string | undefined, occurs: boolean][] = [
    ['dashed', own.dashed, looks.has('dashed')],
    ['thick', own.thick, looks.has('thick')],
    ['endless', own.endless, looks.has('endless')],
    ['expired', own.expired, looks.has('expired')],
    ['restart', own.restart, lanes.some(({ restarts }) => restarts.length > 0)],
    ['span', own.span, bars.length > 0],
    ['unproven', 'not provably alive', bars.length > 0],
    ['renewal', 'renewed', bars.some(({ renewals }) => renewals.length > 0)],
    ['request', 'request until its reply', requests.length > 0],
    ['other-request', 'other request', requests.some(({ safe }) => safe.length === 0)],
    ['judge', 'played by the judge', lanes.some(({ strokes }) => strokes[0]?.look === 'judge')],
    ['fold', 'folded nodes', lanes.some(({ strokes }) => strokes[0]?.look === 'fold')],
    ['cone', 'what led to it', cone.some(({ from, to }) => from.x !== to.x || from.y !== to.y)],
    ['square', own.square, events.some(({ sign }) => sign === 'square')],
    ['ring', own.rival, rivals.length > 0],
    ['ring', 'compare with this event', pair !== undefined && pair.sign !== 'square'],
    ['ringed-square', own.ringedSquare, pair?.sign === 'square'],
    ['refused', refused, messages.some(({ tone, fate }) => tone === 'refuse' && fate === 'received')],
    ['flying', 'in flight', fates.has('flying')],
    ['lost', 'lost', fates.has('lost')],
    ['cut', 'cut off', cuts.length > 0],
    ['paused', 'paused', lanes.some(({ pauses }) => pauses.length > 0)],
  ];
  return signs.flatMap(([sign, text, occurs]) => (occurs && text ? [[sign, text]] : []));
}
