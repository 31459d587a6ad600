/** Reads a request's calls to the store and the processor, and their answers. */
import { inLine, textIn } from '#content/words/reading.ts';
import { spelt, typeInLine } from '#content/words/spelling.ts';
import type { MessageWords } from '#content/words/telling.ts';
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import { inMoney, type Money, moneyIn } from './money.ts';
import type { CallWords, OnStore } from './store-words.ts';

/** Whether a message is a call. Requests call; the store and the processor answer. */
export const isAsked = ({ lanes = [] }: Trace, { from }: TraceMessage): boolean => isRequest(lanes[from]);
export const isRequest = (lane: string | undefined): boolean => lane?.startsWith('Request ') ?? false;

export function answerInWords(status: unknown, body: unknown): string {
  const id = textIn(body, 'id');
  return id === null ? inLine(status, 12) : `${inLine(status, 12)}, ${inLine(id, 10)}`;
}

/** The amount that a call asks the processor for. */
export const moneyAsked = ({ type, body }: TraceMessage): Money | null => (type === 'create' ? moneyIn(body) : null);

const withMoney = (verb: string, money: Money | null): string => (money ? `${verb} ${inMoney(money)}` : verb);

export function callWords({ trace, store }: OnStore, message: TraceMessage): CallWords {
  if (message.type !== 'create') return store.call(trace, message);
  const name = spelt(trace, 'create');
  const label = withMoney(name, moneyAsked(message));
  return { name, label, listed: label, brief: name };
}

/** A call as a sentence names it: "create 19.99 EUR". */
export const askInWords = (on: OnStore, message: TraceMessage): string => callWords(on, message).listed;

/** What a request does by making the call: "charges 19.99 EUR". */
export const actionInWords = (on: OnStore, message: TraceMessage): string =>
  message.type === 'create' ? withMoney('charges', moneyAsked(message)) : askInWords(on, message);

/** A call's result: "true", "ch_1", "CARD_DECLINED". */
export function resultOf({ type = '' }: TraceMessage): string {
  const arrow = type.indexOf(' → ');
  return inLine(arrow < 0 ? type : type.slice(arrow + 3), 40);
}

/** The result as the submission's language spells it: "True", "CardDeclined". */
export const resultInWords = ({ trace, store }: OnStore, message: TraceMessage): string =>
  isError(message) ? spelt(trace, resultOf(message)) : store.result(trace, message).label;

const effects = new WeakMap<Trace, ReadonlyMap<number, TraceEvent>>();

/** The event that carried out a call and sent this answer. */
export function effectOf(trace: Trace, answer: TraceMessage): TraceEvent | undefined {
  if (!effects.has(trace)) {
    const all = trace.events.filter(({ message }) => message && isAsked(trace, message));
    effects.set(trace, new Map(all.flatMap((event) => (event.sent ?? []).map(({ id }) => [id, event] as const))));
  }
  return effects.get(trace)!.get(answer.id);
}

/** An answer after its call's name: "create → ch_1". */
export function replyInWords(on: OnStore, message: TraceMessage): string {
  const ask = effectOf(on.trace, message)?.message;
  if (!ask) return typeInLine(on.trace, message.type ?? '', 24);
  return inLine(`${callWords(on, ask).name} → ${resultInWords(on, message)}`, 24);
}

/** Whether an answer is an error code, rather than a result. */
export const isError = ({ type = '' }: TraceMessage): boolean => !type.includes(' → ');

/** Labels for the processor's error codes. */
const failures: Readonly<Record<string, MessageWords>> = {
  CARD_DECLINED: { label: 'card declined', brief: 'declined' },
  CHARGE_TIMEOUT: { label: 'timed out', brief: 'timed out' },
  CHARGE_UNAVAILABLE: { label: 'charge unavailable', brief: 'unavailable' },
  KEY_REUSED: { label: 'key reused', brief: 'key reused' },
};

/** "card declined" for CARD_DECLINED, or the code itself if the contract does not have it. */
export function failureOf({ store }: OnStore, message: TraceMessage): MessageWords {
  const code = resultOf(message);
  return [failures, store.failures].find((all) => Object.hasOwn(all, code))?.[code] ?? { label: code, brief: code };
}

/** How the store or the processor answers in this event. */
export function answerInText(on: OnStore, { sent }: TraceEvent): string {
  const answer = sent?.[0];
  if (!answer) return 'the reply is never received';
  return isError(answer) ? failureOf(on, answer).label : `answers ${resultInWords(on, answer)}`;
}

export function paymentMessage(on: OnStore, message: TraceMessage): MessageWords {
  if (isAsked(on.trace, message)) return callWords(on, message);
  if (isError(message)) return failureOf(on, message);
  return { label: replyInWords(on, message), brief: on.store.result(on.trace, message).brief };
}

/** Whether the SDK, having heard nothing, repeats a write in this event. */
export const sendsAgain = ({ ledger }: TraceEvent): boolean => ledger?.again === true;

/** No handler ever restarts, so this is the store's replica taking over. */
export const isFailover = ({ kind }: TraceEvent): boolean => kind === 'restart';
