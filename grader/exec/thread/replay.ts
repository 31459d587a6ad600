/** Plays the transcript to a new process of the program's, without the suite. */
import { frameIn, questions, Troubled } from '../protocol.ts';
import type { Difference, LifeIndex } from '../tasks.ts';
import type { Line, Transcript } from './transcript.ts';
import { endOf } from './transport.ts';
import type { Wire } from './wire.ts';

/**
 * The judge's lines are all known, so many go in one write. This many UTF-16 units fit into any empty pipe, so that the
 * judge never waits to write while the program does.
 */
const batchUnitsMax = 1_300;

/** Replays lives one by one, the latest first, so that none has the neighbours that it had before. */
export function replay(wire: Wire, { executions }: Transcript, only: LifeIndex | undefined): Difference | undefined {
  for (const [execution, all] of [...executions].reverse()) {
    if (only && only.execution !== execution) continue;
    for (const [life, lines] of [...Map.groupBy(all, (line) => line.life)].reverse()) {
      if (only && only.life !== life) continue;
      const difference = replayLife(wire, lines);
      if (difference) return { execution, life, ...difference };
      wire.write(endOf(life));
    }
  }
  return undefined;
}

function replayLife(wire: Wire, lines: readonly Line[]): Omit<Difference, keyof LifeIndex> | undefined {
  let sent = 0;
  let event = '';
  /** The index of the first difference, and the event's calls from there on. */
  let first: number | undefined;
  const calls = { recorded: [] as string[], replayed: [] as (string | undefined)[] };
  for (const [at, { kind, text }] of lines.entries()) {
    if (at === sent) sent = sendBatch(wire, lines, at);
    if (kind === 'event') wire.expect((event = text));
    if (kind !== 'call') continue;
    const replayed = nextCall(wire);
    if (first === undefined && isSame(text, replayed)) continue;
    first ??= at;
    calls.recorded.push(text);
    calls.replayed.push(replayed);
    // A question that the transcript lacks would wait for its answer.
    const isStuck = replayed === undefined || (isQuestion(replayed) && !isQuestion(text));
    if (isStuck || endsEvent(text) || endsEvent(replayed)) break;
  }
  if (first === undefined) return undefined;
  const isReordered = sortedWords(calls.recorded) === sortedWords(calls.replayed);
  return { at: first, event, recorded: calls.recorded[0]!, replayed: calls.replayed[0], isReordered };
}

const nameIn = (line: string): unknown => frameIn(line)?.[0];
const endsEvent = (line: string): boolean => nameIn(line) === 'done' || nameIn(line) === 'failed';
const isQuestion = (line: string): boolean => questions.includes(nameIn(line));

/** Equal for calls that differ only in their order, or in that of the items within their values. */
const sortedWords = (lines: readonly (string | undefined)[]): string =>
  lines
    .join('')
    .split(/[[\]{}",:\\]+/)
    .sort()
    .join(' ');

/** Returns the index of the judge's first line that is still to be sent. */
function sendBatch(wire: Wire, lines: readonly Line[], from: number): number {
  let batch = '';
  let at = from;
  for (; at < lines.length; at++) {
    const { kind, text } = lines[at]!;
    if (kind === 'call') continue;
    if (batch !== '' && batch.length + text.length > batchUnitsMax) break;
    batch += `${text}\n`;
  }
  wire.write(batch);
  return at;
}

/** Undefined if the program stopped. What it prints may vary, as a time or an address does. */
function nextCall(wire: Wire): string | undefined {
  try {
    for (;;) {
      const line = wire.read();
      if (!line.includes('print') || frameIn(line)?.[0] !== 'print') return line;
    }
  } catch (error) {
    if (error instanceof Troubled) return undefined;
    throw error;
  }
}

/** An error's text may vary too. */
const isSame = (recorded: string, replayed: string | undefined): boolean =>
  recorded === replayed || [recorded, replayed ?? ''].every((line) => frameIn(line)?.[0] === 'failed');

/** Undefined unless the program reports a line for that call, or for an earlier one of the same event. */
export function findLine(
  wire: Wire,
  { executions }: Transcript,
  place: LifeIndex & { at: number },
): number | undefined {
  const lines = executions.get(place.execution)!.filter(({ life }) => life === place.life);
  let found: number | undefined;
  for (const { kind, text } of lines.slice(0, place.at + 1)) {
    if (kind === 'event') {
      wire.expect(text);
      found = undefined;
    }
    if (kind !== 'call') wire.write(`${nameIn(text) === 'start' ? text.replace(/false]$/, 'true]') : text}\n`);
    else if (nameIn(text) !== 'line') {
      let call = nextCall(wire);
      for (; call !== undefined && nameIn(call) === 'line'; call = nextCall(wire)) found = Number(frameIn(call)![1]);
      // Once the program has left the transcript, the answers no longer fit.
      if (call === undefined || nameIn(call) !== nameIn(text)) break;
    }
  }
  return found;
}

/**
 * Repeats the events of two executions in their order, and throws at the first that has a line too many.
 * It stops if the program leaves the transcript, whose answers then no longer fit.
 */
export function findExtra(wire: Wire, { executions }: Transcript, last = [...executions.keys()].at(-1)!): void {
  for (const lines of [executions.get(last - 1) ?? [], executions.get(last) ?? []]) {
    for (const { kind, text } of lines) {
      if (kind === 'event') wire.expect(text);
      if (kind !== 'call') wire.write(`${text}\n`);
      else if (!isSame(text, nextCall(wire))) return;
      else if (endsEvent(text)) wire.refuseLate();
    }
    for (const life of new Set(lines.map((line) => line.life))) {
      wire.write(endOf(life));
      wire.expect(endOf(life));
      wire.refuseLate();
    }
  }
}
