/** The table of events, with the whole contents of each message. The terminal prints the same rows. */
import { enumerated } from '#content/words/reading.ts';
import type { Scene } from '#content/words/scene.ts';
import type { TraceTable } from '#content/words/tables.ts';
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import { deedsOf } from './deeds.ts';
import { type Delays, delaysOf } from './delays.ts';
import { wholeText } from './messages.ts';
import { notesOf } from './notes.ts';
import { requestsOf } from './requests.ts';
import { callText } from './values.ts';

/** Enough for two entries of a log, which a story about leaders needs. */
const valueMost = 160;
/** Enough for a broadcast with different contents for each peer. */
const sendsMost = 8;

interface Row {
  /** `request write("v1")`, `receive store {…} from 1`. */
  what: string;
  /** What it did, a clause each: `saves {…}`, `sends ack {…} to 0 (lost)`. */
  deeds: string[];
}

/** Returns a reader of rows, by event index. */
export function rowsOf(trace: Trace): (index: number) => Row {
  const requests = requestsOf(trace);
  const delays = delaysOf(trace);
  return (index) => {
    const event = trace.events[index]!;
    const { done, ending } = deedsOf(trace, requests, index, valueMost);
    return { what: eventText(trace, event), deeds: [...done, ...sends(trace, event, delays), ...ending] };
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
  const receivers = new Map<string, string[]>();
  for (const message of sent) {
    const text = wholeText(message, valueMost);
    receivers.set(text, [...(receivers.get(text) ?? []), `${idOf(trace, message.to)}${fateOf(message, delays)}`]);
  }
  const lines = [...receivers].map(([text, to]) => `sends ${text} to ${enumerated([...new Set(to)])}`);
  return lines.length > sendsMost ? [...lines.slice(0, sendsMost), `and ${lines.length - sendsMost} more`] : lines;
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

export function clientsTable({ trace, names }: Scene): TraceTable {
  const rowAt = rowsOf(trace);
  return {
    layout: 'stacked',
    columns: [
      { head: 'Time', kind: 'number' },
      { head: 'Node', kind: 'number' },
      { head: 'Event', kind: 'fill', cites: true },
    ],
    rows: trace.events.map(({ at, node }, index) => {
      const { what, deeds } = rowAt(index);
      return {
        event: index,
        cells: [{ text: String(at), unit: 'ms' }, { text: names.short(node) }, { text: what, below: deeds.join('; ') }],
      };
    }),
  };
}
