import { describe, expect, it } from 'vitest';
import { maySeeKataTexts, maySeeOldWork, type Hiding } from './hiding.ts';

const since = new Date('2026-03-01T10:00:00Z');
const hidings: Hiding[] = [{ kind: 'from-memory', kata: 'logical-clocks', attempt: 'now', since }];

describe('an open from-memory attempt', () => {
  it('a from-memory attempt hides only its own kata’s texts', () => {
    expect(maySeeKataTexts(hidings, 'logical-clocks').kind).toBe('denied');
    expect(maySeeKataTexts(hidings, 'raft-election').kind).toBe('allowed');
    expect(maySeeKataTexts([], 'logical-clocks').kind).toBe('allowed');
  });

  it('a from-memory attempt hides old work on its kata, but not its own', () => {
    const kata = 'logical-clocks';
    expect(maySeeOldWork(hidings, { kata, attempt: 'before' }).kind).toBe('denied');
    expect(maySeeOldWork(hidings, { kata, attempt: 'now' }).kind).toBe('allowed');
    expect(maySeeOldWork(hidings, { kata: 'raft-election', attempt: 'before' }).kind).toBe('allowed');
    expect(maySeeOldWork([], { kata, attempt: 'before' }).kind).toBe('allowed');
  });

  it('a from-memory attempt shows only the runs made since it began', () => {
    const run = (ms: number) => ({ kata: 'logical-clocks', createdAt: new Date(since.getTime() + ms) });
    expect(maySeeOldWork(hidings, run(-1)).kind).toBe('denied');
    expect(maySeeOldWork(hidings, run(0)).kind).toBe('allowed');
  });
});
