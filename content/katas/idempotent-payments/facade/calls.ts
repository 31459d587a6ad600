/**
 * The calls to the store and the processor. The suite checks each value, exactly as it does for JavaScript.
 *
 * After its number, `insert` has a key, a record and the time to live; `get` and `delete` have a key; `update` has a
 * key, the changes and the expected creation time or null; `create` has an amount, a currency, a card and a key or
 * null. A record lists hash, status, creation time and response or null. Changes list the contract's names and their
 * values in turn. A response lists its status and its body's JSON, and a charge its id, amount and currency.
 */
import { descriptionOf, foreignInJson, type Frame, type Value } from '#contract/judge/program-protocol.ts';
import { jsonIn as textIn } from '#grader/facade/json.ts';
import { unknownCall } from '#grader/facade/life.ts';
import type { Environment, IdempotencyRecord } from '../api.d.ts';

type Given = Value | undefined;

/** Makes the call. One of the two callbacks gets its outcome, unless the handler is killed. */
export function carryOut(
  { store, charges }: Environment,
  call: Frame,
  resolved: (value: Value) => void,
  rejected: (error: Error & { code?: string }) => void,
): void {
  const first = valueIn(call[2]);
  switch (call[0]) {
    case 'insert':
      return void store.insert(first, recordIn(call[3]), { ttlMs: valueIn(call[4]) }).then(resolved, rejected);
    case 'get':
      return void store.get(first).then((record) => resolved(record && listed(record)), rejected);
    case 'update': {
      const expected = call[4] === null ? undefined : { createdAt: valueIn(call[4]) };
      return void store.update(first, changesIn(call[3]), expected).then(resolved, rejected);
    }
    case 'delete':
      return void store.delete(first).then(() => resolved(null), rejected);
    case 'create': {
      const key = call[5] === null ? {} : { idempotencyKey: valueIn(call[5]) };
      const order = { amount: first, currency: valueIn(call[3]), cardToken: valueIn(call[4]), ...key };
      return void charges.create(order).then(({ id, amount, currency }) => resolved([id, amount, currency]), rejected);
    }
    default:
      throw unknownCall();
  }
}

const listed = ({ requestHash, status, createdAt, response }: IdempotencyRecord): Value => [
  requestHash,
  status,
  createdAt,
  response && [response.status, JSON.stringify(response.body ?? null)],
];

/** Its type fits everywhere, because the suite is what checks it. */
const valueIn = (value: Given): never =>
  (typeof value === 'symbol' ? foreignInJson(descriptionOf(value) ?? '') : value) as never;

/** Released programs may send `null`, a number or a boolean without its string. */
export const jsonIn = (given: Given): unknown => textIn(typeof given === 'symbol' ? given : String(given));

export const responseIn = (response: Given): unknown =>
  Array.isArray(response)
    ? { status: valueIn(response[0] as Given), body: jsonIn(response[1] as Given) }
    : valueIn(response);

function recordIn(record: Given): IdempotencyRecord {
  if (!Array.isArray(record)) return valueIn(record);
  const [hash, status, createdAt, response] = record as Frame;
  return {
    requestHash: valueIn(hash),
    status: valueIn(status),
    response: responseIn(response) as never,
    createdAt: valueIn(createdAt),
  };
}

const fields: readonly Given[] = ['requestHash', 'status', 'createdAt', 'response'];

function changesIn(list: Given): Partial<IdempotencyRecord> {
  if (!Array.isArray(list)) return valueIn(list);
  const changes: Record<string, unknown> = {};
  for (let at = 0; at < list.length; at += 2) {
    const name = list[at] as Given;
    const value = list[at + 1] as Given;
    if (!fields.includes(name)) throw unknownCall();
    changes[name as string] = name === 'response' ? responseIn(value) : valueIn(value);
  }
  return changes;
}
