/** Details that a story needs in order to be possible. Work through its timeline before changing one. */
import { expect, test } from 'vitest';
import { findStory } from './stories.ts';

const textOf = (id: string) => findStory(id)?.text;
const reasonAgainst = (id: string, concept: string) => findStory(id)?.tempting.find((one) => one.id === concept)?.why;

test('in “new-address”, the replica lags while the user retypes, but not when support looks', () => {
  expect(textOf('new-address')).toMatch(/two minutes later.*three times.*an hour later/);
  expect(reasonAgainst('new-address', 'physical-clocks')).toContain('two minutes');
});

test('in “burnt-machine”, the shop is large enough to take 412 orders in six seconds', () => {
  expect(textOf('burnt-machine')).toMatch(/national retailer.*six seconds.*412 orders/);
});

test('in “three-bookings”, the suppliers must wait because the program may already have decided', () => {
  expect(textOf('three-bookings')).toMatch(/none has heard more.*the program might have written “go”/);
});

test('in “trimmed-counters”, an old value comes back because a stale replica still held it', () => {
  expect(textOf('trimmed-counters')).toMatch(/a server returns[^.]*with old values/);
  expect(reasonAgainst('trimmed-counters', 'replication')).toContain('A copy that is behind');
});
