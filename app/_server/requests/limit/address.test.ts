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

it.each([
  ['203.0.113.7:49152', '203.0.113.7'],
  ['1.1.1.1:1, 203.0.113.7:80 ', '203.0.113.7'],
  ['[::ffff:203.0.113.7]:49152', '203.0.113.7'],
  ['::ffff:203.0.113.7:49152', '203.0.113.7'],
  ['0:0:0:0:0:FFFF:CB00:7107', '203.0.113.7'],
  ['[2001:db8:0:1::5]', '2001:db8:0:1::/64'],
  ['[2001:DB8:0:1::5]:443', '2001:db8:0:1::/64'],
  ['2001:db8:0:1::5:49152', '2001:db8:0:1::/64'],
  ['2001:db8:0:1:2:3:4:5:443', '2001:db8:0:1::/64'],
  ['2001:db8::1:2:3:192.0.2.7', '2001:db8:0:1::/64'],
  ['[fe80::5%eth0]:443', 'fe80:0:0:0::/64'],
])('a client that a proxy calls %s counts as %s', (entry, address) => {
  expect(addressOf(entry)).toBe(address);
});

it.each(['unknown:49152', '_hidden7', 'client.test', '203.0.113.777', '203.0.113.7:port', '[::1', '1.1.1.1,'])(
  'the entry %s is no address, and gets no count of its own',
  (entry) => expect(addressOf(entry)).toBe('unknown'),
);
