/**
 * Turns a program's arguments into calls. Any of them may be hostile, so each is read once, into plain data of the
 * judge's own. A reader throws `Misuse` for a value that the contract does not allow.
 */
import { described } from '#grader/sim/described.ts';
import { Misuse } from '#grader/sim/misuse.ts';
import type { Compare, LeaseID, Operation } from '../api.d.ts';
import { type Call, noLease } from './calls.ts';
import { writtenTwice } from './keys.ts';

/** The contract states these. */
const argumentLimits = { keyLength: 256, valueLength: 1_024, listLength: 16, ttlSeconds: 600 } as const;

type Fields = Record<string, unknown>;

/** `call` is the function's name, and `part` the argument or field, as the contract spells it. */
function refuse(call: string, part: string, wanted: string, value: unknown): never {
  throw new Misuse(`${call}: ${part} must be ${wanted}, not ${described(value)}.`);
}

function readObject(call: string, part: string, value: unknown): Fields {
  return typeof value === 'object' && value !== null ? (value as Fields) : refuse(call, part, 'an object', value);
}

const readOptions = (call: string, value: unknown): Fields =>
  value === undefined ? {} : readObject(call, 'the options', value);

function readKey(call: string, key: unknown): string {
  if (typeof key === 'string' && key !== '' && key.length <= argumentLimits.keyLength) return key;
  return refuse(call, 'the key', `a string of 1 to ${argumentLimits.keyLength} characters`, key);
}

function readValue(call: string, value: unknown): string {
  if (typeof value === 'string' && value.length <= argumentLimits.valueLength) return value;
  return refuse(call, 'the value', `a string of at most ${argumentLimits.valueLength} characters`, value);
}

/** etcd reads an id as a signed 64-bit number, so 007 would be 7, and a greater one an error. */
function readLease(call: string, id: unknown): LeaseID {
  if (typeof id === 'string' && /^(?:0|[1-9]\d{0,18})$/.test(id) && (id.length < 19 || id <= '9223372036854775807'))
    return id;
  return refuse(call, 'the lease', 'the `ID` that leaseGrant gave, a string of digits', id);
}

function readPrefix(call: string, prefix: unknown = false): boolean {
  return typeof prefix === 'boolean' ? prefix : refuse(call, '`prefix`', 'true or false', prefix);
}

function readCount(call: string, part: string, value: unknown): number {
  if (typeof value === 'number' && Number.isSafeInteger(value) && value >= 0) return value + 0;
  return refuse(call, part, 'a whole number of at least 0', value);
}

function readChoice<const Choice extends string>(part: string, choices: readonly Choice[], value: unknown): Choice {
  if (choices.includes(value as Choice)) return value as Choice;
  return refuse('txn', part, `one of ${choices.map((choice) => `'${choice}'`).join(', ')}`, value);
}

function readList<Item>(part: string, list: unknown, readItem: (item: Fields) => Item): Item[] {
  if (!Array.isArray(list)) return refuse('txn', part, 'an array', list);
  const length: unknown = list.length;
  if (typeof length !== 'number' || !(length <= argumentLimits.listLength))
    return refuse('txn', `the length of ${part}`, `at most ${argumentLimits.listLength}`, length);
  const items: Item[] = [];
  for (let index = 0; index < length; index++) items.push(readItem(readObject('txn', 'each entry', list[index])));
  return items;
}

const targets = ['createRevision', 'modRevision', 'version', 'lease', 'value'] as const;

function readCompare({ key: givenKey, target: givenTarget, result, value }: Fields): Compare {
  const key = readKey('txn', givenKey);
  const target = readChoice('`target`', targets, givenTarget);
  if (target === 'lease' || target === 'value') {
    const text = target === 'lease' ? readLease('txn', value) : readValue('txn', value);
    return { key, target, result: readChoice('`result`', ['=', '!='], result), value: text };
  }
  const count = readCount('txn', `the value to compare ${target} with`, value);
  return { key, target, result: readChoice('`result`', ['=', '!=', '<', '>'], result), value: count };
}

function readOperation({ type: givenType, key: givenKey, value, lease = noLease, prefix }: Fields): Operation {
  const type = readChoice('`type`', ['put', 'get', 'delete'], givenType);
  const key = readKey('txn', givenKey);
  if (type === 'put') return { type, key, value: readValue('txn', value), lease: readLease('txn', lease) };
  return type === 'get' ? { type, key, prefix: readPrefix('txn', prefix) } : { type, key };
}

function readBranch(part: string, list: unknown = []): Operation[] {
  const operations = readList(part, list, readOperation);
  const twice = writtenTwice(operations);
  if (twice === undefined) return operations;
  throw new Misuse(
    `txn: ${part} puts the key ${described(twice)}, so it must not also put or delete it a second time.`,
  );
}

/** By the name of the contract's function. */
export const readers = {
  leaseGrant(TTL: unknown): Call {
    if (typeof TTL === 'number' && Number.isInteger(TTL) && TTL >= 1 && TTL <= argumentLimits.ttlSeconds)
      return { name: 'leaseGrant', TTL };
    return refuse('leaseGrant', 'the TTL', `a whole number of seconds from 1 to ${argumentLimits.ttlSeconds}`, TTL);
  },
  leaseKeepAlive: (id: unknown): Call => ({ name: 'leaseKeepAlive', ID: readLease('leaseKeepAlive', id) }),
  leaseRevoke: (id: unknown): Call => ({ name: 'leaseRevoke', ID: readLease('leaseRevoke', id) }),
  get: (key: unknown, options: unknown): Call => ({
    name: 'get',
    key: readKey('get', key),
    prefix: readPrefix('get', readOptions('get', options)['prefix']),
  }),
  put(key: unknown, value: unknown, options: unknown): Call {
    const { lease = noLease } = readOptions('put', options);
    return { name: 'put', key: readKey('put', key), value: readValue('put', value), lease: readLease('put', lease) };
  },
  delete: (key: unknown): Call => ({ name: 'delete', key: readKey('delete', key) }),
  txn(request: unknown): Call {
    const { compare, success, failure } = readObject('txn', 'the request', request);
    return {
      name: 'txn',
      compare: readList('`compare`', compare, readCompare),
      success: readBranch('`success`', success),
      failure: readBranch('`failure`', failure),
    };
  },
  watch(key: unknown, options: unknown, listener: unknown): Call {
    const { prefix, startRevision = 0 } = readOptions('watch', options);
    if (typeof listener !== 'function') refuse('watch', 'the listener', 'a function', listener);
    return {
      name: 'watch',
      key: readKey('watch', key),
      prefix: readPrefix('watch', prefix),
      startRevision: readCount('watch', '`startRevision`', startRevision),
    };
  },
};
