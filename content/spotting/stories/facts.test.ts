/** Details that a story needs in order to be possible. Work through its timeline before changing one. */
import { expect, test } from 'vitest';
import { findStory } from './stories.ts';

const textOf = (id: string) => findStory(id)?.text;
const reasonAgainst = (id: string, concept: string) => findStory(id)?.tempting.find((one) => one.id === concept)?.why;

test('the address’s copy lags for longer than retyping takes, but catches up before support looks', () => {
  expect(textOf('new-address')).toMatch(/two minutes later.*three times.*an hour later/);
  expect(reasonAgainst('new-address', 'physical-clocks')).toContain('two minutes');
});

test('the shop that loses 412 orders in six seconds is large enough to take that many', () => {
  expect(textOf('burnt-machine')).toMatch(/national retailer.*six seconds.*412 orders/);
});

test('the three suppliers, who know that none of them was told, are blocked by the program’s record', () => {
  expect(textOf('three-bookings')).toMatch(/none has heard more.*the program might have written “go”/);
});

test('a replaced value comes back only because a copy still held it', () => {
  expect(textOf('trimmed-counters')).toMatch(/a server returns[^.]*with old values/);
  expect(reasonAgainst('trimmed-counters', 'replication')).toContain('A copy that is behind');
});
