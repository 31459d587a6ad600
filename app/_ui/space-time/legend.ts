/** What a picture's signs mean: only of those that occur in it, and in as few lines as there is room for. */
import type { SpaceTimeLayout } from './layout.ts';
import { textWidth } from './text-width.ts';

export type Sign = 'dashed' | 'thick' | 'cone' | 'charge' | 'ring' | 'ringed-charge' | 'judge' | 'refused' | 'flying' | 'lost' | 'cut' | 'paused'; // prettier-ignore

export interface LegendEntry {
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
  let [x, y] = [side, line / 2 + 4];
  for (const [sign, text] of signsIn(layout)) {
    const room = signWidth + signToText + textWidth(text, textSize);
    if (x > side && x + room > width - side) [x, y] = [side, y + line];
    entries.push({ sign, text, x, y });
    x += room + apart;
  }
  return { entries, height: entries.length === 0 ? 0 : y + line / 2 + 6 };
}

/** In the order in which one meets them: lanes, what lies under them, events, messages. */
function signsIn({ lanes, cone, events, rivals, messages, cuts }: SpaceTimeLayout): [Sign, string][] {
  const roles = new Set(lanes.flatMap(({ strokes }) => strokes.map(({ role }) => role)));
  const records = new Set(lanes.flatMap((lane) => lane.records.map(({ look }) => look)));
  const fates = new Set(messages.map(({ fate }) => fate));
  const pair = events.find(({ paired }) => paired);
  const signs: [Sign, string, boolean][] = [
    ['dashed', 'candidate', roles.has('candidate')],
    ['thick', 'leader', roles.has('leader')],
    ['dashed', 'claim', records.has('claim')],
    ['thick', 'completed record', records.has('completed')],
    ['judge', 'played by the judge', lanes.some(({ strokes }) => strokes[0]?.role === 'judge')],
    ['cone', 'what led to it', cone.some(({ from, to }) => from.x !== to.x || from.y !== to.y)],
    ['charge', 'money moved', events.some(({ sign }) => sign === 'charge')],
    ['ring', 'the other leader', rivals.length > 0],
    ['ring', 'compare with this event', pair !== undefined && pair.sign !== 'charge'],
    ['ringed-charge', 'the first charge', pair?.sign === 'charge'],
    ['refused', records.size > 0 ? 'refused or failed' : 'refused', messages.some(({ tone, fate }) => tone === 'refuse' && fate === 'received')],
    ['flying', 'in flight', fates.has('flying')],
    ['lost', 'lost', fates.has('lost')],
    ['cut', 'cut off', cuts.length > 0],
    ['paused', 'paused', lanes.some(({ pauses }) => pauses.length > 0)],
  ];
  return signs.flatMap(([sign, text, occurs]) => (occurs ? [[sign, text]] : []));
} // prettier-ignore
