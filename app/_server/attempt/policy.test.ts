import { expect, it } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import { mayGrant, mayOpenHint, mayStart, mayWorkAt } from './policy.ts';

const actor = { id: 'a', name: 'Ada', email: 'a@example.test', operator: false };
const operator = { ...actor, id: 'o', operator: true };

it('lets nobody but the learner work at an attempt', () => {
  expect(mayWorkAt(actor, { accountId: 'a' }).kind).toBe('allowed');
  expect(mayWorkAt(operator, { accountId: 'b' }).kind).toBe('denied');
});

it('there are no hints', () => {
  expect(mayOpenHint('from-memory').kind).toBe('denied');
  expect(mayOpenHint('timed').kind).toBe('allowed');
});

it('starts an open kata in any mode, and one that is prose not from memory', () => {
  const kata = findKata('logical-clocks')!;
  expect(mayStart(kata, 'from-memory').kind).toBe('allowed');
  expect(mayStart({ ...kata, status: 'coming' }, 'practice').kind).toBe('denied');
  expect(mayStart({ ...kata, languages: [] }, 'timed').kind).toBe('allowed');
  expect(mayStart({ ...kata, languages: [] }, 'from-memory').kind).toBe('denied');
});

it('extra time is granted by operators, and by instructors to others', () => {
  const attempt = { accountId: 'l' };
  expect(mayGrant(operator, attempt, { instructs: false }).kind).toBe('allowed');
  expect(mayGrant(actor, attempt, { instructs: true }).kind).toBe('allowed');
  expect(mayGrant(actor, attempt, { instructs: false }).kind).toBe('denied');
  expect(mayGrant(actor, { accountId: actor.id }, { instructs: true }).kind).toBe('denied');
});
