/**
 * The default table of a trace: one row per event, and one column per field that the submission reported. A field may
 * hold any JSON.
 */
import type { TraceEvent, Trace } from '#contract/verdict/trace.ts';
import type { Scene } from './scene.ts';
import type { TableCell, TableColumn, TraceTable } from './tables.ts';
import { visibleText } from './visible-text.ts';

/** `laneHead` heads the column of lanes. */
export function fieldTable({ trace, names }: Scene, laneHead = names.noun): TraceTable {
  const fields = fieldsOf(trace);
  const countsTicks = trace.events.every(({ at }, index) => at === index);
  return {
    layout: 'plain',
    columns: [
      { head: countsTicks ? 'Tick' : 'Time', kind: 'number', cites: true },
      { head: laneHead, kind: 'number' },
      { head: 'Event', kind: 'phrase' },
      { head: 'Message', kind: 'number' },
      ...fields.map((field): TableColumn => ({ head: headOf(field), kind: 'value' })),
    ],
    rows: trace.events.map((event, index) => ({
      event: index,
      cells: [
        { text: String(event.at) },
        { text: String(event.node) },
        { text: actionInShort(event) },
        { text: messageOf(event) },
        ...fields.map((field) => fieldCell(event, field)),
      ],
    })),
  };
}

function fieldCell(event: TraceEvent, field: string): TableCell {
  const { text, judge } = cellOf(event, field);
  if (judge === undefined) return { text };
  return { text, versus: { kind: 'expected', spoken: ', the judge expected ', text: judge } };
}

/** One observable field. `judge` is the judge's own value, if it differs. */
export interface Cell {
  text: string;
  judge?: string;
}

const cellLengthMax = 80;

/** A send that never arrived has no known receiver, so its message number is in this field of its state. */
const messageField = 'message';

/** The number of the message that an event sends or receives; empty if it has none. */
export const messageOf = ({ message, state }: TraceEvent): string =>
  message ? String(message.id) : messageField in state ? plain(state[messageField]) : '';

/**
 * The names of all fields: plain values, then lists and records, then fields that only the judge's ledger has. The
 * stored order means nothing, because a database that keeps JSON in binary sorts the keys.
 */
export function fieldsOf({ events }: Trace): string[] {
  const inStates = events.flatMap(({ state }) => Object.entries(state));
  const inLedgers = events.flatMap(({ ledger }) => Object.entries(ledger ?? {}));
  const isPlain = ([, value]: [string, unknown]) => typeof value !== 'object' || value === null;
  const ordered = [...inStates.filter(isPlain), ...inStates.filter((entry) => !isPlain(entry)), ...inLedgers];
  return [...new Set(ordered.map(([field]) => field))].filter((field) => field !== messageField);
}

/** "Lamport", "Voted for" */
export function headOf(field: string): string {
  const words = field.replace(/([a-z])([A-Z])/g, '$1 $2').toLowerCase();
  return words.charAt(0).toUpperCase() + words.slice(1);
}

/** The cell for `field` in the row of `event`. */
export function cellOf({ state, ledger }: TraceEvent, field: string): Cell {
  const text = field in state ? plain(state[field]) : '–';
  const judge = ledger && field in ledger ? plain(ledger[field]) : undefined;
  return judge === undefined || judge === text ? { text } : { text, judge };
}

/** Whether the judge's books differ anywhere from what the submission reported. */
export const isContradicted = (trace: Trace): boolean =>
  trace.events.some((event) => fieldsOf({ nodes: 1, events: [event] }).some((field) => cellOf(event, field).judge));

/** "send to 1", "receive from 0", "local" */
export function actionInShort(event: TraceEvent): string {
  const { kind, message } = event;
  // A trace names a message's receiver only once the message arrives.
  if (!message) return kind === 'send' && messageField in event.state ? `${kind}, in flight` : kind;
  if (kind === 'send') return `${kind} to ${message.to}`;
  return kind === 'receive' ? `${kind} from ${message.from}` : kind;
}

function plain(value: unknown): string {
  const text = visibleText(typeof value === 'string' && value !== '' ? value : (JSON.stringify(value) ?? '–'));
  return text.length > cellLengthMax ? `${text.slice(0, cellLengthMax - 1)}…`.toWellFormed() : text;
}
