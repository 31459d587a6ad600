import { expect, it } from 'vitest';
import { addressOf } from './address.ts';

it('rate limits trust only the last forwarded address, which the client cannot write', () => {
  expect(addressOf('1.1.1.1, 203.0.113.7')).toBe('203.0.113.7');
});

it('an IPv4 address counts the same when it is mapped into IPv6', () => {
  expect(addressOf('::ffff:203.0.113.7')).toBe('203.0.113.7');
});

it('IPv6 addresses share a count only within one /64', () => {
  expect(addressOf('2001:db8:0:1::5')).toBe(addressOf('2001:0db8:0000:0001:ffff:ffff:ffff:ffff'));
  expect(addressOf('2001:db8:0:1::5')).not.toBe(addressOf('2001:db8:0:2::5'));
  expect(addressOf('::1')).toBe('0:0:0:0::/64');
});

it('all unknown addresses share one count', () => {
  expect(addressOf(null)).toBe('unknown');
  expect(addressOf('')).toBe('unknown');
});
