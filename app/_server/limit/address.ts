/** Decides which clients share a count when tries are limited by network address. */
import { isIPv6 } from 'node:net';

/**
 * Reads the client's address from the last entry of X-Forwarded-For, which our own server or the trusted proxy wrote.
 * The client controls the other entries. An IPv6 address counts as its /64, because a household gets a whole one.
 */
export function addressOf(forwardedFor: string | null | undefined): string {
  const last = forwardedFor?.split(',').at(-1)?.trim() ?? '';
  const address = last.toLowerCase().replace(/^::ffff:(?=\d+\.)/, '');
  if (!isIPv6(address)) return address === '' ? 'unknown' : address.slice(0, 64);
  return `${first64Bits(address)}::/64`;
}

function first64Bits(address: string): string {
  const [head = '', tail] = address.replace(/%.*$/, '').split('::');
  const left = head === '' ? [] : head.split(':');
  const right = tail === undefined || tail === '' ? [] : tail.split(':');
  const zeros = tail === undefined ? [] : Array<string>(Math.max(0, 8 - left.length - right.length)).fill('0');
  return [...left, ...zeros, ...right]
    .slice(0, 4)
    .map((group) => Number.parseInt(group, 16).toString(16))
    .join(':');
}
