/** A counterexample in a terminal: its sentence with numbered marks, and a table of its events. */
import { member } from '#content/words/reading.ts';
import { spanInWords } from '#content/words/spans.ts';
import { sentenceIn, spelt, typeInLine } from '#content/words/spelling.ts';
import { counted } from '#contract/text/counted.ts';
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import type { Counterexample } from '#contract/verdict/verdict.ts';
import { type Paint, shown } from './paint.ts';
import { storeEventText, storeMessageText, storeStateText } from './store-text.ts';

/** Longer tables show only this many rows around the violation, and the cited ones. */
const rowsMax = 30;
const stateUnitsMax = 120;
/** The judge's own trace is the evidence, so it gets more room. */
const ledgerUnitsMax = 300;

/** An event's number, from 1, as on the site. An event that is cited twice has one number. 0 if it is not cited. */
const numberOf = (causes: readonly number[], event: number): number => [...new Set(causes)].indexOf(event) + 1;

/** The message, with each cited event's number after its words: "at 196.9 ms [1]". `numbered`: all that the table marks. */
export function markedSentence(
  message: string,
  { causes, cited = [] }: Pick<Counterexample, 'causes' | 'cited'>,
  numbered: readonly number[] = causes,
): string {
  if (cited.length !== causes.length) return shown(message);
  const parts = cited.map(
    (end, index) => `${message.slice(cited[index - 1], end)} [${numberOf(numbered, causes[index]!)}]`,
  );
  return shown(parts.join('') + message.slice(cited.at(-1)));
}

/** One row per event, and under it a line for what the event sent. */
export function tableOf({ trace, causes, violatedAt }: Counterexample, paint: Paint): string[] {
  const from = Math.max(0, Math.min(violatedAt - rowsMax + 5, trace.events.length - rowsMax));
  const rows = trace.events.flatMap((event, index) => {
    const number = numberOf(causes, index);
    if (number === 0 && (index < from || index >= from + rowsMax)) return [];
    const what = storeEventText(trace, event) ?? eventText(trace, event);
    const state = storeStateText(trace, event) ?? stateText(trace, event);
    const cells = [String(number || ''), String(event.at), laneOf(trace, event.node), what, state];
    return [{ index, cells, sent: sentLines(trace, event.sent ?? []) }];
  });
  const header = ['', 'at', 'node', 'event', 'state'];
  const widths = header.map((title, column) =>
    Math.max(title.length, ...rows.map(({ cells }) => cells[column]!.length)),
  );
  const line = (cells: readonly string[]): string =>
    `  ${cells
      .map((cell, column) => (column === 1 ? cell.padStart(widths[column]!) : cell.padEnd(widths[column]!)))
      .join('  ')
      .trimEnd()}`;
  const gap = (events: number): string[] =>
    events > 0 ? [paint('dim', `  … ${counted(events, 'event')} not shown`)] : [];
  return [
    paint('dim', line(header)),
    ...rows.flatMap(({ index, cells, sent }, row) => [
      ...gap(index - (rows[row - 1]?.index ?? -1) - 1),
      ...[cells, ...sent.map((text) => ['', '', '', `  ${text}`])]
        .map(line)
        .map((text) => (index === violatedAt ? paint('red', text) : text)),
    ]),
    ...gap(trace.events.length - (rows.at(-1)?.index ?? -1) - 1),
    ...(trace.spans ?? []).slice(-rowsMax).map((span) => `  ${spanInWords(span)}`),
  ];
}

/** A node as the sentences name it: by its id, which need not be its index. */
const laneOf = ({ lanes, ids }: Trace, node: number): string => shown(lanes?.[node] ?? String(ids?.[node] ?? node));

function eventText(trace: Trace, { kind, message, state, ledger = {} }: TraceEvent): string {
  if (kind === 'local' && typeof ledger['cause'] === 'string') return shown(ledger['cause']);
  // A trace has no kind for a handler's answer.
  if (!message) return kind === 'local' && 'answer' in state ? 'answer' : kind;
  return kind === 'send'
    ? `send ${messageText(trace, message)} to ${laneOf(trace, message.to)}`
    : `${kind} ${storeMessageText(trace, message, false) ?? messageText(trace, message)} from ${laneOf(trace, message.from)}`;
}

/** A broadcast takes one line. */
const sentLines = (trace: Trace, sent: readonly TraceMessage[]): string[] =>
  [...Map.groupBy(sent, (message) => storeMessageText(trace, message, true) ?? messageText(trace, message))].map(
    ([text, alike]) => {
      const receivers = alike.map(({ to, arrives }) => `${laneOf(trace, to)}${arrives?.length === 0 ? ' (lost)' : ''}`);
      return cut(`send ${text} to ${receivers.join(', ')}`, stateUnitsMax);
    },
  );

/**
 * Its type, with the fields that decide what its receiver does: the term, and every yes or no. `refuses` is for
 * diagrams.
 */
function messageText(trace: Trace, { id, type, body }: TraceMessage): string {
  const fields = typeof body === 'object' && body !== null ? Object.entries(body) : [];
  const deciding = fields.filter(([key, value]) => key === 'term' || (typeof value === 'boolean' && key !== 'refuses'));
  const name = type ? shown(typeInLine(trace, type, stateUnitsMax)) : `m${id}`;
  return deciding.length === 0 ? name : `${name} (${factsText(trace, deciding, stateUnitsMax)})`;
}

function stateText(trace: Trace, { state, ledger = {} }: TraceEvent): string {
  if (ledger['cause'] === 'neighbour' && typeof ledger['call'] === 'string')
    return cut(shown(ledger['call']), ledgerUnitsMax);
  if ('cause' in ledger) return deedsText(trace, state, ledger['deeds']);
  const judges = Object.entries(ledger).map(([key, value]) => [`judge's ${key}`, value] as const);
  return [factsText(trace, Object.entries(state), stateUnitsMax), factsText(trace, judges, ledgerUnitsMax)]
    .filter(Boolean)
    .join(', ');
}

/**
 * In an election: what the event did, and then its lane's role or token. The deeds tell how the service's list changed.
 */
function deedsText(trace: Trace, state: TraceEvent['state'], deeds: unknown): string {
  const done = (Array.isArray(deeds) ? deeds : []).map((deed) =>
    [member(deed, 'kind'), member(deed, 'what')].join(' ').trim(),
  );
  const facts = Object.entries(state).filter(([, value]) => !Array.isArray(value));
  return [cut(shown(done.join(', ')), ledgerUnitsMax), factsText(trace, facts, stateUnitsMax)]
    .filter(Boolean)
    .join('; ');
}

const factsText = (trace: Trace, facts: readonly (readonly [string, unknown])[], units: number): string =>
  cut(shown(facts.map(([key, value]) => `${spelt(trace, key)} ${valueText(trace, key, value)}`).join(', ')), units);

/** JSON, with the names and constants of the submission's language. A text that only looks like a constant stays. */
const valueText = (trace: Trace, key: string, value: unknown): string =>
  key === 'unreadable' && typeof value === 'string'
    ? JSON.stringify(sentenceIn(trace, value))
    : `${JSON.stringify(value)}`.replace(/"((?:[^"\\]|\\.)*)"|null|true|false/g, (token, text?: string) =>
        text === undefined ? spelt(trace, token) : /^(null|true|false)$/.test(text) ? token : `"${spelt(trace, text)}"`,
      );

const cut = (text: string, units: number): string => (text.length > units ? `${text.slice(0, units - 1)}…` : text);
