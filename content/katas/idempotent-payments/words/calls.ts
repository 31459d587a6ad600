/** Kata 3's calls: what a request asks of the store or the processor, and what it is answered. */
import type { Trace, TraceMessage } from '../../../../contract/trace.ts';
import { inLine, member, numberIn, textIn } from '../../../words/reading.ts';
import type { MessageWords } from '../../../words/telling.ts';
import { inMoney, type Money, moneyIn } from './money.ts';

export interface Call {
  name: 'get' | 'insert' | 'update' | 'delete' | 'create' | 'other';
  /** Of the store's record, where it is one of the store's calls. */
  key: string | null;
  /** What it would write into the record; absent members stay as they are. */
  status: string | null;
  /** "201, ch_1", or null for none. */
  response: string | null;
  /** What it would charge. */
  money: Money | null;
}

const names: ReadonlySet<string> = new Set(['get', 'insert', 'update', 'delete', 'create']);

/** A request's own lane asks; the store's and the processor's answer. */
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

/** "201, ch_1": a status and the charge that the body names, or the beginning of what it says instead. */
export function responseInWords(response: unknown): string | null {
  const status = numberIn(response, 'status');
  if (status === null) return null;
  return answerInWords(status, member(response, 'body'));
}

export function answerInWords(status: unknown, body: unknown): string {
  const id = textIn(body, 'id');
  return id === null ? inLine(status, 12) : `${inLine(status, 12)}, ${inLine(id, 10)}`;
}

/** "insert claim", "create 19.99 EUR": the call as a table and a line show it. */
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

/** What a call was answered: "true", "ch_1", "STORE_UNAVAILABLE". */
export function resultOf({ type = '' }: TraceMessage): string {
  const arrow = type.indexOf(' → ');
  return inLine(arrow < 0 ? type : type.slice(arrow + 3), 40);
}

/** Whether the call did what it was made for. */
export const isError = ({ type = '' }: TraceMessage): boolean => !type.includes(' → ');

/** In the picture and on a phone. */
const failures: Readonly<Record<string, MessageWords>> = {
  STORE_UNAVAILABLE: { label: 'store unavailable', brief: 'unavailable' },
  CARD_DECLINED: { label: 'card declined', brief: 'declined' },
  CHARGE_TIMEOUT: { label: 'timed out', brief: 'timed out' },
  CHARGE_UNAVAILABLE: { label: 'charge unavailable', brief: 'unavailable' },
  KEY_REUSED: { label: 'key reused', brief: 'key reused' },
};

/** "card declined" for CARD_DECLINED; the code itself where it is none of the contract's. */
export function failureOf(message: TraceMessage): MessageWords {
  const code = resultOf(message);
  return Object.hasOwn(failures, code) ? failures[code]! : { label: code, brief: code };
}

export function paymentMessage(trace: Trace, message: TraceMessage): MessageWords {
  if (isAsked(trace, message)) return { label: askInWords(message), brief: callOf(message).name };
  if (isError(message)) return failureOf(message);
  const result = resultOf(message);
  // As the legend calls such a record.
  return { label: inLine(message.type, 24), brief: result === 'in_progress' ? 'claim' : result };
}
