import { afterEach, expect, test, vi } from 'vitest';
import { catalogue, findKata } from '../catalogue.ts';
import type { Kata } from '../kata-definition/kata.ts';
import { accepted, analysis, argument, attempt, explanation, submission } from '../testing/work-items.ts';
import { requiredKatas } from './required-katas.ts';
import { standard, standingOf } from './standard.ts';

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

/** Loads the standard again, because it reads the catalogue while it loads. */
async function standardWith(added: Kata) {
  vi.resetModules();
  const katas = [added, ...catalogue];
  const find = (slug: string) => katas.find((kata) => kata.slug === slug);
  vi.doMock('../catalogue.ts', () => ({ catalogue: katas, findKata: find }));
  return import('./standard.ts');
}

afterEach(() => {
  vi.doUnmock('../catalogue.ts');
  vi.resetModules();
});

test('a new kata changes no one’s standing', async () => {
  const later = await standardWith({ ...findKata('logical-clocks')!, slug: 'newcomer', required: false });
  expect(later.standingOf(completed).met).toBe(5);
  for (let done = 0; done <= completed.length; done++) {
    const work = completed.slice(0, done);
    expect(later.standingOf(work)).toEqual(standingOf(work));
  }
});

// Failing this is the last warning before a change takes completion away from everyone who has it.
test('the released standard keeps its katas, its numbers and its columns', () => {
  expect(requiredKatas.map((slug) => findKata(slug)!.requirement?.column.id)).toEqual([
    'clocks',
    'raft',
    'payments',
    'postmortems',
  ]);
  expect(standard.map(({ number, katas }) => [number, ...katas].join(' '))).toEqual([
    '1 logical-clocks',
    '2 raft-election',
    '3 idempotent-payments',
    '4 outage-postmortem',
    '5 logical-clocks raft-election idempotent-payments outage-postmortem',
  ]);
});

test('each requirement asks only for work that its kata accepts', () => {
  for (const { requirement, languages, prose, slug } of catalogue) {
    if (requirement === undefined) continue;
    if (requirement.demand === 'two-analyses') expect(prose, slug).toBe('analysis');
    else expect(languages, slug).not.toEqual([]);
    if (requirement.demand === 'pass-with-argument') expect(prose, slug).toBe('argument');
  }
});

test('the requirements name required katas only', () => {
  expect(new Set(standard.flatMap(({ katas }) => katas))).toEqual(new Set(requiredKatas));
});
