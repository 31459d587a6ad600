import { expect, it } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import { mayGrant, mayOpenHint, mayStart } from './policy.ts';

const actor = { id: 'a', name: 'Ada', email: 'a@example.test', operator: false };
const operator = { ...actor, id: 'o', operator: true };

it('a from-memory attempt has no hints', () => {
  expect(mayOpenHint('from-memory').kind).toBe('denied');
  expect(mayOpenHint('timed').kind).toBe('allowed');
});

it('a learner can start a kata in any mode, except a written kata from memory', () => {
  const kata = findKata('logical-clocks')!;
  expect(mayStart(kata, 'from-memory').kind).toBe('allowed');
  expect(mayStart({ ...kata, languages: [] }, 'timed').kind).toBe('allowed');
  expect(mayStart({ ...kata, languages: [] }, 'from-memory').kind).toBe('denied');
});

it('operators can grant extra time, and instructors can grant it to others', () => {
  const attempt = { accountId: 'l' };
  expect(mayGrant(operator, attempt, { instructs: false }).kind).toBe('allowed');
  expect(mayGrant(actor, attempt, { instructs: true }).kind).toBe('allowed');
  expect(mayGrant(actor, attempt, { instructs: false }).kind).toBe('denied');
  expect(mayGrant(actor, { accountId: actor.id }, { instructs: true }).kind).toBe('denied');
});
