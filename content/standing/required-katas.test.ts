import { afterEach, expect, test, vi } from 'vitest';
import { catalogue, findKata } from '../catalogue.ts';
import type { Kata } from '../kata.ts';
import { requiredKatas } from './required-katas.ts';
import { standard, standingOf } from './standard.ts';
import { accepted, analysis, argument, attempt, explanation, submission } from '../testing/standing-records.ts';

const payments = attempt('idempotent-payments', 'timed');
const completed = [
  submission(attempt('logical-clocks', 'timed')),
  submission(attempt('logical-clocks', 'from-memory')),
  submission(attempt('raft-election', 'timed'), { bonus: ['partition-majority-elects'] }),
  submission(payments),
  argument(payments),
  ...['a', 'b'].map((incident) => analysis(attempt('outage-postmortem', 'timed', { incident }), { review: accepted })),
  ...requiredKatas.map((kata) => explanation(kata, { review: accepted })),
];

/** Loads the standard again, because it could read the catalogue while it loads. */
async function standardWith(added: Kata) {
  vi.resetModules();
  vi.doMock('../catalogue.ts', () => ({ catalogue: [added, ...catalogue] }));
  return import('./standard.ts');
}

afterEach(() => {
  vi.doUnmock('../catalogue.ts');
  vi.resetModules();
});

test.each(['coming', 'open'] as const)('a new kata that is %s changes no one’s standing', async (status) => {
  const later = await standardWith({ ...findKata('logical-clocks')!, slug: 'newcomer', status });
  expect(later.standingOf(completed).met).toBe(5);
  for (let done = 0; done <= completed.length; done++) {
    const records = completed.slice(0, done);
    expect(later.standingOf(records)).toEqual(standingOf(records));
  }
});

test('every required kata is open, so the standard can be met', () => {
  for (const slug of requiredKatas) expect(findKata(slug)?.status, slug).toBe('open');
});

test('the requirements name required katas only', () => {
  expect(new Set(standard.flatMap(({ katas }) => katas))).toEqual(new Set(requiredKatas));
});
