/** Reads a call's arguments once they have been through JSON, and says which part does not fit the contract. */
import { descriptionInJson } from '#contract/judge/program-protocol.ts';
import { described } from '#grader/kit/world/reading.ts';
import type { ChargeRequest } from './processor.ts';

/** Why a value does not fit the contract. The words complete "the call's …". */
export class Unreadable {
  readonly words: string;
  constructor(words: string) {
    this.words = words;
  }
}

/** Builds an `Unreadable` that contrasts the value found with the one that the contract requires. */
export const unfit = (what: string, value: unknown, wanted: string): Unreadable =>
  new Unreadable(
    `${what} is ${Array.isArray(value) ? (descriptionInJson(value) ?? 'an array') : described(value)}, not ${wanted}`,
  );

export function readCharge(value: unknown): ChargeRequest | Unreadable {
  const amount = part(value, 'amount');
  const currency = part(value, 'currency');
  const cardToken = part(value, 'cardToken');
  const idempotencyKey = part(value, 'idempotencyKey');
  if (typeof amount !== 'number') return unfit('amount', amount, 'a number');
  if (typeof currency !== 'string') return unfit('currency', currency, 'text');
  if (typeof cardToken !== 'string') return unfit('cardToken', cardToken, 'text');
  if (idempotencyKey !== undefined && (typeof idempotencyKey !== 'string' || idempotencyKey === ''))
    return unfit('idempotencyKey', idempotencyKey, 'text');
  return { amount, currency, cardToken, idempotencyKey: idempotencyKey ?? null };
}

export const part = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null ? (value as Record<string, unknown>)[name] : undefined;

export const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** An optional object. An unknown member is an error, because a misspelt condition would otherwise go unnoticed. */
export function readOptions(
  what: string,
  value: unknown,
  known: readonly string[],
): Record<string, unknown> | Unreadable {
  if (value === null || value === undefined) return {};
  if (!isObject(value)) return unfit(what, value, 'an object');
  const unknown = Object.keys(value).find((name) => !known.includes(name));
  return unknown === undefined ? value : new Unreadable(`${what} must not have the member ${described(unknown)}`);
}
