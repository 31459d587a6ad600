/** The values that cross between the world and a handler: its request, its response, and the errors of its calls. */
import { Crash, type Subject } from '#grader/kit/world/subject.ts';
import { unfit, Unreadable } from '../arguments.ts';
import { readResponse } from '../responses.ts';
import { bodies, type RequestPlan } from '../schedule.ts';
import type { Outcome } from '../store-service.ts';
import type { Store } from '../store.ts';
import type { Invocation } from './agenda.ts';

/** Headers that a proxy adds, or that a client sends after an update. */
const proxyHeaders = {
  'user-agent': 'shop/2.1',
  'x-forwarded-for': '203.0.113.7',
  traceparent: '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01',
};

/** Builds a fresh request object that only the program holds. */
export function requestOf({ key, body, reordered, proxied }: RequestPlan): unknown {
  const { amount, currency, card_token } = bodies[body]!;
  const members = reordered ? { card_token, currency, amount } : { amount, currency, card_token };
  const headers = {
    'content-type': 'application/json',
    ...(proxied ? proxyHeaders : {}),
    ...(key === null ? {} : { 'idempotency-key': key }),
  };
  return { headers, body: members };
}

/** Records the outcome of the handler's promise in `invocation.said` when it settles. */
export function listen(subject: Subject, returned: unknown, invocation: Invocation): void {
  const answered = (value: unknown): void => {
    try {
      const text = JSON.stringify(value) as string | undefined;
      const response = text === undefined ? unfit('response', value, 'an object') : readResponse(JSON.parse(text));
      invocation.said =
        response instanceof Unreadable
          ? { kind: 'misanswered', words: response.words }
          : { kind: 'answered', response };
    } catch {
      invocation.said = { kind: 'misanswered', words: 'response is not JSON' };
    }
  };
  const rejected = (reason: unknown): void => {
    try {
      subject.touch(() => {
        throw reason;
      });
    } catch (crash) {
      const { message = 'something', line } = crash instanceof Crash ? crash : {};
      invocation.said = { kind: 'rejected', error: message, isLocated: line !== undefined };
      // An Error carries the location where it was thrown.
      if (Error.isError(reason)) subject.origins?.set(invocation.run, reason);
    }
  };
  subject.touch(() => void subject.microtasks.Promise.resolve(returned).then(answered, rejected));
}

const messages: Record<string, string> = {
  KEY_REUSED: 'This key was used for another charge',
  CARD_DECLINED: 'The card was declined',
  CHARGE_UNAVAILABLE: 'The processor is unavailable',
  CHARGE_TIMEOUT: 'The processor did not answer in time',
};

/** The error that a call rejects with: a TypeError for bad arguments, otherwise the processor's or the store's own. */
export function errorOf(outcome: Exclude<Outcome, { kind: 'answered' }>, store: Pick<Store, 'errorOf'>): Error {
  if (outcome.kind === 'misused') return new TypeError(`The ${outcome.words}`);
  const message = messages[outcome.code];
  return message === undefined ? store.errorOf(outcome) : Object.assign(new Error(message), { code: outcome.code });
}
