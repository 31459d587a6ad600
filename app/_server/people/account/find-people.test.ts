import { expect, it } from 'vitest';
import { findPeople } from './find-people.ts';

const person = (name: string, more: { email?: string; removed?: boolean; asked?: string } = {}) => ({
  name,
  email: more.email ?? `${name.split(' ')[0]!.toLowerCase()}@example.test`,
  removedAt: more.removed ? new Date('2026-11-01') : null,
  passwordAskedAt: more.asked === undefined ? null : new Date(more.asked),
});

const people = [
  person('Zoë Removed', { removed: true }),
  person('Daniel Novák'),
  person('Ben Late', { asked: '2026-11-22T16:10:00Z' }),
  person('Carla Early', { asked: '2026-11-22T09:00:00Z' }),
  person('aiko Lower', { email: 'dojo_100%@example.test' }),
];

const found = (find: string) => findPeople(people, find).map(({ name }) => name);

it('the People page lists password requests first, and removed accounts last', () => {
  expect(found('')).toEqual(['Carla Early', 'Ben Late', 'aiko Lower', 'Daniel Novák', 'Zoë Removed']);
});

it('an operator finds a person by an unaccented name or part of an email', () => {
  expect(found('novak')).toEqual(['Daniel Novák']);
  expect(found('  DANIEL   nov ')).toEqual(['Daniel Novák']);
  expect(found('dojo_100%')).toEqual(['aiko Lower']);
  expect(found('nobody')).toEqual([]);
});
