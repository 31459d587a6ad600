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

/** A call as tables and message labels show it: "insert claim", "create 19.99 EUR". */
export function askInWords(message: TraceMessage): string {
  const { name, status, money } = callOf(message);
  switch (name) {
    case 'insert':
      return status === 'in_progress' ? 'insert claim' : 'insert';
    case 'update':
      return status === 'in_progress' ? 'update claim' : status === 'completed' ? 'update: completed' : 'update';
    case 'create':
      return money ? `create ${inMoney(money)}` : 'create';
    case 'get':
    case 'delete':
      return name;
    case 'other':
      return inLine(message.type ?? 'a call', 24);
  }
}

/** A call's result: "true", "ch_1", "STORE_UNAVAILABLE". */
export function resultOf({ type = '' }: TraceMessage): string {
  const arrow = type.indexOf(' → ');
  return inLine(arrow < 0 ? type : type.slice(arrow + 3), 40);
}

/** The result as the submission's language spells it: "True", "StoreUnavailable". */
export const resultInWords = (trace: Trace, message: TraceMessage): string => spelt(trace, resultOf(message));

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
  if (isAsked(trace, message)) return { label: askInWords(message), brief: callOf(message).name };
  if (isError(message)) return failureOf(message);
  const result = resultInWords(trace, message);
  // The legend calls an in-progress record a claim.
  return { label: typeInLine(trace, message.type ?? '', 24), brief: result === 'in_progress' ? 'claim' : result };
}
