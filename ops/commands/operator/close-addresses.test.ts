import { expect, it } from 'vitest';
import { closeAddresses } from './close-addresses.ts';

const addresses = ['ada@example.org', 'ida@example.org', 'grace@example.org', 'ada@elsewhere.net'];

it.each([
  ['ada@exmaple.org', ['ada@example.org', 'ida@example.org']],
  ['ada@example.or', ['ada@example.org', 'ida@example.org']],
  ['grace', ['grace@example.org']],
  ['somebody@example.com', []],
])('the mistyped address %s gets the suggestions %j', (typed, close) => {
  expect(closeAddresses(typed, addresses)).toEqual(close);
});
