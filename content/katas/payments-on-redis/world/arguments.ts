/** Reads the arguments of a call to Redis. It refuses what a real server or its client would refuse. */
import { part, readOptions, unfit, Unreadable } from '#content/families/payments/world/arguments.ts';
import type { SetOptions } from '../api.d.ts';

export type RedisCall =
  | { name: 'set'; key: string; value: string; options: SetOptions }
  | { name: 'get' | 'del' | 'pttl'; key: string }
  | { name: 'delex'; key: string; expected: string }
  | { name: 'pexpire'; key: string; ms: number };

export function readCall(name: string, [key, second, third]: readonly unknown[]): RedisCall | Unreadable {
  if (typeof key !== 'string') return unfit('key', key, 'text');
  if (name === 'get' || name === 'del' || name === 'pttl') return { name, key };
  if (name === 'pexpire')
    return isWhole(second) ? { name, key, ms: second } : unfit('time to live', second, 'an integer');
  if (name === 'delex') {
    const expected = part(second, 'IFEQ');
    return typeof expected === 'string' ? { name, key, expected } : unfit('IFEQ', expected, 'text');
  }
  if (typeof second !== 'string') return unfit('value', second, 'text');
  const options = readSetOptions(third);
  return options instanceof Unreadable ? options : { name: 'set', key, value: second, options };
}

const isWhole = (value: unknown): value is number => Number.isSafeInteger(value);

const flags = ['NX', 'XX', 'KEEPTTL', 'GET'];
const setOptions = [...flags, 'IFEQ', 'PX'];

function readSetOptions(value: unknown): SetOptions | Unreadable {
  const options = readOptions('options', value, setOptions);
  if (options instanceof Unreadable) return options;
  const odd = flags.find((flag) => options[flag] !== undefined && typeof options[flag] !== 'boolean');
  if (odd) return unfit(odd, options[odd], 'true or false');
  const { NX, XX, IFEQ, PX, KEEPTTL } = options;
  if (IFEQ !== undefined && typeof IFEQ !== 'string') return unfit('IFEQ', IFEQ, 'text');
  if (PX !== undefined && !(isWhole(PX) && PX > 0)) return unfit('PX', PX, 'a positive integer');
  if ((NX && XX) || ((NX || XX) && IFEQ !== undefined))
    return new Unreadable('options have more than one of NX, XX and IFEQ');
  return PX !== undefined && KEEPTTL ? new Unreadable('options have both PX and KEEPTTL') : options;
}
