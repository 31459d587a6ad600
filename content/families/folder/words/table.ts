/** The table of events, with the whole contents of each message. The terminal prints the same rows. */
import { foldedInWords } from '#content/words/columns.ts';
import { inRanges } from '#content/words/id-ranges.ts';
import { enumerated } from '#content/words/reading.ts';
import type { Scene } from '#content/words/scene.ts';
import { settingInWords } from '#content/words/setting.ts';
import type { TraceTable } from '#content/words/tables.ts';
import { nodesMax } from '#contract/folder/limits.ts';
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import { describeActions } from './actions.ts';
import { type Delays, delaysOf } from './delays.ts';
import { wholeText } from './messages.ts';
import { notesOf } from './notes.ts';
import { requestsOf } from './requests.ts';
import { turnLetter } from './turns.ts';
import { callText } from './values.ts';

/** Enough for two entries of a log, which a story about leaders needs. */
const valueMost = 160;
/** Enough for a broadcast with different contents for each peer. */
const sendsMost = 8;

interface Row {
  /** `request write("v1")`, `receive store {…} from 1`. */
  what: string;
  /** What it did, a clause each: `saves {…}`, `sends ack {…} to 0 (lost)`. */
  actions: string[];
}

/** Returns a reader of rows, by event index. */
export function rowsOf(trace: Trace): (index: number) => Row {
  const requests = requestsOf(trace);
  const delays = delaysOf(trace);
  return (index) => {
    const event = trace.events[index]!;
    const { done, ending } = describeActions(trace, requests, index, valueMost);
    return { what: eventText(trace, event), actions: [...done, ...sends(trace, event, delays), ...ending] };
  };
}

const idOf = ({ ids }: Trace, lane: number): number => ids?.[lane] ?? lane;

function eventText(trace: Trace, event: TraceEvent): string {
  const { kind, message } = event;
  const { request, deadline, forGood } = notesOf(event);
  if (message) return `${kind} ${wholeText(message, valueMost)} from ${idOf(trace, message.from)}`;
  if (request) return `request ${callText(trace, request, valueMost)}`;
  return deadline ? 'time is up' : forGood ? `${kind} for good` : kind;
}

function sends(trace: Trace, { sent = [] }: TraceEvent, delays: Delays): string[] {
  const alike = Map.groupBy(sent, (message) => wholeText(message, valueMost));
  const lines = [...alike].map(([text, messages]) => `sends ${text} to ${receiversText(trace, messages, delays)}`);
  return lines.length > sendsMost ? [...lines.slice(0, sendsMost), `and ${lines.length - sendsMost} more`] : lines;
}

/** "1 and 2 (lost)". A broadcast in a large cluster lists its receivers by fate: "0–11, and to 13–24 (all lost)". */
function receiversText(trace: Trace, messages: readonly TraceMessage[], delays: Delays): string {
  if (new Set(messages.map(({ to }) => to)).size <= nodesMax.drawn)
    return enumerated([...new Set(messages.map((one) => `${idOf(trace, one.to)}${fateOf(one, delays)}`))]);
  return [...Map.groupBy(messages, (one) => fateOf(one, delays))]
    .map(([fate, alike]) => {
      const ids = [...new Set(alike.map(({ to }) => idOf(trace, to)))];
      return `${enumerated(inRanges(ids))}${ids.length > 1 ? fate.replace('(', '(all ') : fate}`;
    })
    .join(', and to ');
}

function fateOf(message: TraceMessage, { slow, missed }: Delays): string {
  const copies = message.arrives?.length ?? 1;
  const fates = [
    copies === 0 && 'lost',
    missed.has(message.id) && 'down',
    slow.has(message.id) && 'slow',
    copies > 1 && 'duplicated',
  ].filter(Boolean);
  return fates.length > 0 ? ` (${fates.join(', ')})` : '';
}

export function clientsTableNote({ trace, unfolded }: Scene): string {
  const folded = foldedInWords(trace, unfolded);
  return [
    'The judge sees messages, disks and what clients see, but not a node’s memory.',
    ...settingInWords({ ...trace, scene: undefined }, unfolded && [...unfolded]),
    ...(folded ? [`${folded} The table leaves out their events.`] : []),
  ].join(' ');
}

export function clientsTable({ trace, names, cited, unfolded }: Scene): TraceTable {
  const rowAt = rowsOf(trace);
  return {
    layout: 'stacked',
    columns: [
      { head: 'Time', kind: 'number' },
      { head: 'Node', kind: 'number' },
      { head: 'Event', kind: 'fill', cites: true },
    ],
    rows: trace.events.flatMap(({ at, node }, index) => {
      if (unfolded?.has(node) === false && !cited.has(index)) return [];
      const { what, actions } = rowAt(index);
      return {
        event: index,
        cells: [
          { text: `${at}${turnLetter(trace, index)}`, unit: 'ms' },
          { text: names.short(node) },
          { text: what, below: actions.join('; ') },
        ],
      };
    }),
  };
}
