/** A counterexample in a terminal: its sentence with numbered marks, and a table of its events. */
import { spansInUse } from '#content/families/election/words/polling.ts';
import { rowsOf } from '#content/families/folder/words/table.ts';
import { foldedInWords } from '#content/words/columns.ts';
import { keyLanes } from '#content/words/key-lanes.ts';
import { partitionInWords, partitionsOf } from '#content/words/partitions.ts';
import { member } from '#content/words/reading.ts';
import { clockReading, groupName, settingInWords } from '#content/words/setting.ts';
import { spanInWords } from '#content/words/spans.ts';
import { sentenceIn, spelt, typeInLine } from '#content/words/spelling.ts';
import { counted } from '#contract/text/counted.ts';
import { isNodeFault } from '#contract/verdict/faults.ts';
import type { Span, Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import type { Counterexample } from '#contract/verdict/verdict.ts';
import { foldsIn, isRaft } from './folds.ts';
import { notesInWords } from './notes-text.ts';
import { type Paint, shown } from './paint.ts';
import { replicaEventText, replicaKey, replicaMessageText, replicaStateText } from './replica-text.ts';
import { storeEventText, storeMessageText, storeStateText } from './store-text.ts';

/** A table of up to this many rows is printed whole. So is a cluster's, whose middle may hold an election, unless it is a scene's. */
const wholeRowsMax = 80;
/** Other tables show only this many rows around the violation, and the cited ones. */
const rowsMax = 30;
/** A folder kata's trace shows no more of one event's messages. */
const floodMessages = 24;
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

/** One row per event or run of repeated polls, and under an event a line for what it sent. */
export function tableOf(counterexample: Counterexample, paint: Paint): string[] {
  const unfolded = keyLanes(counterexample);
  const { trace, causes, violatedAt } = counterexample;
  const cited = new Set([...causes, violatedAt]);
  const isListed = (index: number): boolean => cited.has(index) || (unfolded?.has(trace.events[index]!.node) ?? true);
  const folds = new Map(foldsIn(trace, cited).map((fold) => [fold.first, fold]));
  const clientsRow = trace.clients && rowsOf(trace);
  const lastOf = (index: number): number => folds.get(index)?.last ?? index;
  const firsts: number[] = [];
  for (let index = 0; index < trace.events.length; index = lastOf(index) + 1) if (isListed(index)) firsts.push(index);
  const isWhole = firsts.length <= wholeRowsMax || (trace.clients && !trace.scene) || isRaft(trace);
  const from = Math.max(0, Math.min(firsts.indexOf(violatedAt) - rowsMax + 5, firsts.length - rowsMax));
  const clockCell = (text: string): string[] => (trace.clocks ? [text] : []);
  const rows = firsts.flatMap((index, place) => {
    const event = trace.events[index]!;
    const number = numberOf(causes, index);
    const isMarked = number > 0 || (trace.scene !== undefined && isNodeFault(event.kind));
    if (!isWhole && !isMarked && (place < from || place >= from + rowsMax)) return [];
    const fold = folds.get(index);
    if (fold) return [{ index, cells: ['', String(event.at), ...clockCell(''), '…', shown(fold.what), ''], sent: [] }];
    const node = `${laneOf(trace, event.node)} ${shown(groupName(trace, event.node))}`.trimEnd();
    const clock = trace.clocks ? [clockReading(trace, event.node, index).toFixed(1)] : [];
    const head = [String(number || ''), String(event.at), ...clock, node];
    if (clientsRow) {
      const { what, actions } = clientsRow(index);
      return [{ index, cells: [...head, shown(what), ''], sent: actions.map(shown) }];
    }
    const what = storeEventText(trace, event) ?? replicaEventText(trace, event) ?? eventText(trace, event);
    const state = storeStateText(trace, event) ?? replicaStateText(trace, event) ?? stateText(trace, event);
    return [{ index, cells: [...head, what, state], sent: sentLines(trace, event.sent ?? []) }];
  });
  const header = ['', 'at', ...clockCell('clock'), 'node', 'event', trace.clients ? '' : 'state'];
  const widths = header.map((title, column) =>
    Math.max(title.length, ...rows.map(({ cells }) => cells[column]!.length)),
  );
  const line = (cells: readonly string[]): string =>
    `  ${cells
      .map((cell, column) =>
        ['at', 'clock'].includes(header[column]!) ? cell.padStart(widths[column]!) : cell.padEnd(widths[column]!),
      )
      .join('  ')
      .trimEnd()}`;
  /** For the events between two rows. A folded node's are not missed. */
  const gap = (after: number, before: number): string[] => {
    const omitted = (trace.omitted ?? []).filter((one) => trace.clients && after < one.before && one.before <= before);
    if (omitted.length === 0 && !firsts.some((index) => after < index && index < before)) return [];
    const events = omitted.reduce((sum, one) => sum + one.events, before - after - 1);
    return [paint('dim', `  … ${counted(events, 'event')} not shown`)];
  };
  const isFolded = ({ since, end }: Span): boolean =>
    [...folds.values()].some(
      ({ first, last }) => trace.events[first]!.at <= since && end !== undefined && end.at <= trace.events[last]!.at,
    );
  // The judge leaves out the steps of a very long poll, and a fold's count would mislead without them.
  const omittedBefore = (index: number): string[] =>
    (trace.omitted ?? []).flatMap(({ before, what }) =>
      before === index && what ? [paint('dim', `  … ${shown(what)}`)] : [],
    );
  const folded = foldedInWords(trace, unfolded);
  const setting = [
    ...settingInWords(trace, unfolded && [...unfolded].toSorted((one, other) => one - other)),
    ...(folded ? [`${folded} Add --json for their events.`] : []),
  ];
  return [
    ...setting.map((text) => `  ${shown(text)}`),
    ...(setting.length > 0 ? [''] : []),
    paint('dim', line(header)),
    ...rows.flatMap(({ index, cells, sent }, row) => [
      ...gap(lastOf(rows[row - 1]?.index ?? -1), index),
      ...omittedBefore(index),
      ...[cells, ...sent.map((text) => ['', '', ...clockCell(''), '', `  ${text}`])]
        .map(line)
        .map((text) => (index === violatedAt ? paint('red', text) : text)),
    ]),
    ...gap(lastOf(rows.at(-1)?.index ?? -1), trace.events.length),
    ...(trace.clients ? [...unheardLines(trace), ...partitionLines(trace)] : replicaKey(trace)).map((text) =>
      paint('dim', `  ${text}`),
    ),
    ...spansInUse(trace, cited)
      .filter((span) => !isFolded(span))
      .slice(-rowsMax)
      .map((span) => `  ${spanInWords(span)}`),
  ];
}

/** The judge leaves out timers whose repeated messages reach no node. Messages are numbered, so their gaps tell. */
function unheardLines({ events, omitted }: Trace): string[] {
  const ids = events.map(({ sent = [] }) => sent.map(({ id }) => id));
  const hasGap = ids.flat().some((id, place) => id > place);
  // A trace also cuts a flood short.
  const isFlood = omitted !== undefined || ids.some(({ length }) => length >= floodMessages);
  return hasGap && !isFlood ? ['Heartbeats and retries that reach no node are shown only once.'] : [];
}

/** No event marks a partition, and it explains why messages are lost. */
const partitionLines = (trace: Trace): string[] =>
  partitionsOf(trace)
    .slice(-rowsMax)
    .map((partition) => {
      const { since, until } = partition;
      const cut = partitionInWords({ id: (lane) => trace.ids?.[lane] ?? lane }, partition);
      return `Partition from ${since} ms${until === undefined ? '' : ` to ${until} ms`}: ${cut}`;
    });

/** A node as the sentences name it: by its id, which need not be its index. */
const laneOf = ({ lanes, ids }: Trace, node: number): string => shown(lanes?.[node] ?? String(ids?.[node] ?? node));

function eventText(trace: Trace, { kind, message, state, ledger = {} }: TraceEvent): string {
  if (kind === 'local' && typeof ledger['cause'] === 'string') return shown(ledger['cause']);
  // A trace has no kind for a handler's answer.
  if (!message) return kind === 'local' && 'answer' in state ? 'answer' : kind;
  return kind === 'send'
    ? `send ${messageText(trace, message)} to ${laneOf(trace, message.to)}`
    : `${kind} ${ownMessageText(trace, message, false)} from ${laneOf(trace, message.from)}`;
}

/** In its kata's own words, if the terminal has any. */
const ownMessageText = (trace: Trace, message: TraceMessage, isWhole: boolean): string =>
  storeMessageText(trace, message, isWhole) ??
  replicaMessageText(trace, message, isWhole) ??
  messageText(trace, message);

/** A broadcast takes one line. */
const sentLines = (trace: Trace, sent: readonly TraceMessage[]): string[] =>
  [...Map.groupBy(sent, (message) => ownMessageText(trace, message, true))].map(([text, alike]) => {
    const receivers = alike.map(({ to, arrives }) => `${laneOf(trace, to)}${arrives?.length === 0 ? ' (lost)' : ''}`);
    return cut(`send ${text} to ${receivers.join(', ')}`, stateUnitsMax);
  });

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

function stateText(trace: Trace, event: TraceEvent): string {
  const { state, ledger = {} } = event;
  if (ledger['cause'] === 'neighbour' && typeof ledger['call'] === 'string')
    return cut(shown(ledger['call']), ledgerUnitsMax);
  if ('cause' in ledger) return actionsText(trace, state, ledger['deeds']);
  const notes = notesInWords(trace, event).map((note) => cut(shown(note), ledgerUnitsMax));
  return [factsText(trace, Object.entries(state), stateUnitsMax), ...notes].filter(Boolean).join('; ');
}

/**
 * In an election: what the event did, and then its lane's role or token. The actions tell how the service's list
 * changed.
 */
function actionsText(trace: Trace, state: TraceEvent['state'], actions: unknown): string {
  const done = (Array.isArray(actions) ? actions : []).map((action) =>
    sentenceIn(trace, [member(action, 'kind'), member(action, 'what')].join(' ').trim()),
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
