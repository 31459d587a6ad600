/** Reads the calls to this kata's store, and their results. */
import { answerInWords, resultOf } from '#content/families/payments/words/calls.ts';
import type { CallWords } from '#content/families/payments/words/store-words.ts';
import { inLine, member, numberIn, textIn } from '#content/words/reading.ts';
import { spelt } from '#content/words/spelling.ts';
import type { MessageWords } from '#content/words/telling.ts';
import type { Trace, TraceMessage } from '#contract/verdict/trace.ts';

export interface Call {
  name: 'get' | 'insert' | 'update' | 'delete' | 'other';
  key: string | null;
  /** The status to write. Absent members of the record stay as they are. */
  status: string | null;
  /** "201, ch_1", or null for none. */
  response: string | null;
}

const names: ReadonlySet<string> = new Set(['get', 'insert', 'update', 'delete']);

export function callOf({ type = '', body }: TraceMessage): Call {
  const record = member(body, 'record');
  return {
    name: names.has(type) ? (type as Call['name']) : 'other',
    key: textIn(body, 'key'),
    status: textIn(record, 'status'),
    response: responseInWords(member(record, 'response')),
  };
}

/** "201, ch_1": the status, and the charge id if the body has one. */
function responseInWords(response: unknown): string | null {
  const status = numberIn(response, 'status');
  if (status === null) return null;
  return answerInWords(status, member(response, 'body'));
}

/** Go's store has two methods for an update, and its `Get` returns no null. `special` is the spelling's key for that. */
const speltApart = (trace: Trace, special: string, word: string): string =>
  spelt(trace, trace.spelling && Object.hasOwn(trace.spelling, special) ? special : word);

/** A call's name as the submission's language spells it: "update", "CompareAndSwap". */
function nameInWords(trace: Trace, { type = 'a call', body }: TraceMessage): string {
  if (type !== 'update') return names.has(type) ? spelt(trace, type) : inLine(type, 24);
  return speltApart(trace, member(body, 'options') === undefined ? 'plain update' : 'conditional update', type);
}

export function callInWords(trace: Trace, message: TraceMessage): CallWords {
  const call = callOf(message);
  const name = nameInWords(trace, message);
  const label = `${name}${purposeOf(call)}`;
  return { name, label, listed: label, brief: spelt(trace, call.name) };
}

function purposeOf({ name, status }: Call): string {
  if (name !== 'insert' && name !== 'update') return '';
  if (status === 'in_progress') return ' claim';
  return name === 'update' && status === 'completed' ? ': completed' : '';
}

export function resultWords(trace: Trace, answer: TraceMessage): MessageWords {
  const result = resultOf(answer);
  const label = result === 'null' ? speltApart(trace, 'no record', result) : spelt(trace, result);
  // The legend calls an in-progress record a claim.
  return { label, brief: result === 'in_progress' ? 'claim' : label };
}
