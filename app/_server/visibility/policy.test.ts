import { describe, expect, it } from 'vitest';
import { maySeeKataTexts, maySeeOldWork, maySeeWork, type Hiding } from './policy.ts';

const actor = { id: 'a', name: 'Ada', email: 'a@example.test', operator: false };
const operator = { ...actor, id: 'o', operator: true };
const since = new Date('2026-03-01T10:00:00Z');
const hidings: Hiding[] = [{ kata: 'logical-clocks', attempt: 'now', since }];

it('shows one’s own attempts and those that their learner shares, and no others, not even to an operator', () => {
  expect(maySeeWork(actor, { accountId: 'a' }, { shared: false }).kind).toBe('allowed');
  expect(maySeeWork(actor, { accountId: 'b' }, { shared: true }).kind).toBe('allowed');
  expect(maySeeWork(actor, { accountId: 'b' }, { shared: false }).kind).toBe('denied');
  expect(maySeeWork(operator, { accountId: 'b' }, { shared: false }).kind).toBe('denied');
});

describe('while an attempt from memory is open', () => {
  it('its kata’s texts are hidden, and no other’s', () => {
    expect(maySeeKataTexts(hidings, 'logical-clocks').kind).toBe('denied');
    expect(maySeeKataTexts(hidings, 'raft-election').kind).toBe('allowed');
    expect(maySeeKataTexts([], 'logical-clocks').kind).toBe('allowed');
  });

  it('old work at its kata is hidden, and its own is not', () => {
    const kata = 'logical-clocks';
    expect(maySeeOldWork(hidings, { kata, attempt: 'before' }).kind).toBe('denied');
    expect(maySeeOldWork(hidings, { kata, attempt: 'now' }).kind).toBe('allowed');
    expect(maySeeOldWork(hidings, { kata: 'raft-election', attempt: 'before' }).kind).toBe('allowed');
    expect(maySeeOldWork([], { kata, attempt: 'before' }).kind).toBe('allowed');
  });

  it('a run belongs to it if it was made since it began', () => {
    const run = (ms: number) => ({ kata: 'logical-clocks', createdAt: new Date(since.getTime() + ms) });
    expect(maySeeOldWork(hidings, run(-1)).kind).toBe('denied');
    expect(maySeeOldWork(hidings, run(0)).kind).toBe('allowed');
  });
});
