/** Decides which clients share a count when tries are limited by network address. */
import { isIP, isIPv4, SocketAddress } from 'node:net';

/** More than any address needs, with its brackets, zone and port. */
const entryLengthMax = 100;

/**
 * Reads the client's address from the last entry of X-Forwarded-For, which our own server or the trusted proxy wrote.
 * The client controls the other entries. An IPv6 address counts as its /64, because a household gets a whole one. All
 * entries that hold no address share one count, or each new text would get new tries.
 */
export function addressOf(forwardedFor: string | null | undefined): string {
  const entry = forwardedFor?.split(',').at(-1)?.trim() ?? '';
  const address = entry.length <= entryLengthMax ? addressIn(entry) : undefined;
  if (address === undefined) return 'unknown';
  if (isIPv4(address)) return address;
  const canonical = new SocketAddress({ address: address.replace(/%.*/, ''), family: 'ipv6' }).address;
  return /^::ffff:(\d+\..*)/.exec(canonical)?.[1] ?? `${first64Bits(canonical)}::/64`;
}

/** Some proxies add the client's port, which changes with each connection. Not all of them put IPv6 in brackets. */
const addressIn = (entry: string): string | undefined =>
  [entry, entry.replace(/:\d{1,5}$/, '').replace(/^\[(.*)\]$/, '$1')].find((text) => isIP(text) !== 0);

function first64Bits(canonical: string): string {
  const [left = [], right = []] = canonical.split('::').map((half) => half.split(':').filter(Boolean));
  const zeros = Array<string>(8 - left.length - right.length).fill('0');
  return [...left, ...zeros, ...right].slice(0, 4).join(':');
}
