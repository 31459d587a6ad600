/** Reads a request's calls to the store and the processor, and their answers. */
import type { Trace, TraceMessage } from '../../../../contract/trace.ts';
import { inLine, member, numberIn, textIn } from '../../../words/reading.ts';
import type { MessageWords } from '../../../words/telling.ts';
import { spelt, typeInLine } from '../../../words/spelling.ts';
import { inMoney, type Money, moneyIn } from './money.ts';

export interface Call {
  name: 'get' | 'insert' | 'update' | 'delete' | 'create' | 'other';
  /** The record's key, for a call to the store. */
  key: string | null;
  /** The status to write. Absent members of the record stay as they are. */
  status: string | null;
  /** "201, ch_1", or null for none. */
  response: string | null;
  /** The amount to charge. */
  money: Money | null;
}

const names: ReadonlySet<string> = new Set(['get', 'insert', 'update', 'delete', 'create']);

/** Whether a message is a call. Requests call; the store and the processor answer. */
export const isAsked = ({ lanes = [] }: Trace, { from }: TraceMessage): boolean => isRequest(lanes[from]);
export const isRequest = (lane: string | undefined): boolean => lane?.startsWith('Request ') ?? false;

export function callOf({ type = '', body }: TraceMessage): Call {
  const record = member(body, 'record');
  return {
    name: names.has(type) ? (type as Call['name']) : 'other',
    key: textIn(body, 'key'),
    status: textIn(record, 'status'),
    response: responseInWords(member(record, 'response')),
    money: type === 'create' ? moneyIn(body) : null,
  };
}

/** "201, ch_1": the status, and the charge id if the body has one. */
export function responseInWords(response: unknown): string | null {
  const status = numberIn(response, 'status');
  if (status === null) return null;
  return answerInWords(status, member(response, 'body'));
}

export function answerInWords(status: unknown, body: unknown): string {
  const id = textIn(body, 'id');
  return id === null ? inLine(status, 12) : `${inLine(status, 12)}, ${inLine(id, 10)}`;
}

/** Go's store has two methods for an update, and its `Get` returns no null. `special` is the spelling's key for that. */
const speltApart = (trace: Trace, special: string, word: string): string =>
  spelt(trace, trace.spelling && Object.hasOwn(trace.spelling, special) ? special : word);

/** A call's name as the submission's language spells it: "create", "Charge". */
export function nameInWords(trace: Trace, { type = 'a call', body }: TraceMessage): string {
  if (type !== 'update') return names.has(type) ? spelt(trace, type) : inLine(type, 24);
  return speltApart(trace, member(body, 'options') === undefined ? 'plain update' : 'conditional update', type);
}

/** A call as tables and message labels show it: "insert claim", "create 19.99 EUR". */
export function askInWords(trace: Trace, message: TraceMessage, verb = nameInWords(trace, message)): string {
  const { name, status, money } = callOf(message);
  if (money) return `${verb} ${inMoney(money)}`;
  if (name !== 'insert' && name !== 'update') return verb;
  if (status === 'in_progress') return `${verb} claim`;
  return name === 'update' && status === 'completed' ? `${verb}: completed` : verb;
}

/** What a request does by making the call: "insert claim", "charges 19.99 EUR". */
export const deedInWords = (trace: Trace, message: TraceMessage): string =>
  askInWords(trace, message, message.type === 'create' ? 'charges' : undefined);

/** A call's result: "true", "ch_1", "STORE_UNAVAILABLE". */
export function resultOf({ type = '' }: TraceMessage): string {
  const arrow = type.indexOf(' → ');
  return inLine(arrow < 0 ? type : type.slice(arrow + 3), 40);
}

/** The result as the submission's language spells it: "True", "StoreUnavailable". */
export function resultInWords(trace: Trace, message: TraceMessage): string {
  const result = resultOf(message);
  return result === 'null' ? speltApart(trace, 'no record', result) : spelt(trace, result);
}

const asks = new WeakMap<Trace, ReadonlyMap<number, TraceMessage>>();

/** An answer with its call's name: "insert → true". */
export function replyInWords(trace: Trace, message: TraceMessage): string {
  if (!asks.has(trace))
    asks.set(
      trace,
      new Map(
        trace.events.flatMap((event) =>
          event.message && isAsked(trace, event.message)
            ? (event.sent ?? []).map(({ id }) => [id, event.message!] as const)
            : [],
        ),
      ),
    );
  const ask = asks.get(trace)!.get(message.id);
  if (!ask) return typeInLine(trace, message.type ?? '', 24);
  return inLine(`${nameInWords(trace, ask)} → ${resultInWords(trace, message)}`, 24);
}

/** Whether an answer is an error code, rather than a result. */
export const isError = ({ type = '' }: TraceMessage): boolean => !type.includes(' → ');

/** Labels for the contract's error codes. */
const failures: Readonly<Record<string, MessageWords>> = {
  STORE_UNAVAILABLE: { label: 'store unavailable', brief: 'unavailable' },
  CARD_DECLINED: { label: 'card declined', brief: 'declined' },
  CHARGE_TIMEOUT: { label: 'timed out', brief: 'timed out' },
  CHARGE_UNAVAILABLE: { label: 'charge unavailable', brief: 'unavailable' },
  KEY_REUSED: { label: 'key reused', brief: 'key reused' },
};

/** "card declined" for CARD_DECLINED, or the code itself if the contract does not have it. */
export function failureOf(message: TraceMessage): MessageWords {
  const code = resultOf(message);
  return Object.hasOwn(failures, code) ? failures[code]! : { label: code, brief: code };
}

export function paymentMessage(trace: Trace, message: TraceMessage): MessageWords {
  if (isAsked(trace, message)) return { label: askInWords(trace, message), brief: spelt(trace, callOf(message).name) };
  if (isError(message)) return failureOf(message);
  // The legend calls an in-progress record a claim.
  return {
    label: replyInWords(trace, message),
    brief: resultOf(message) === 'in_progress' ? 'claim' : resultInWords(trace, message),
  };
}
