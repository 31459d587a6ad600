import { expect, test } from 'vitest';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { incidentName, incidentTitle } from './incident-name.ts';
import { writingName } from './writing-names.ts';

const slug = 'own-0199c5f2-7b1e-7000-8000-3c9d1e2f4a5b';
const analysis = { kind: 'analysis', kata: 'outage-postmortem', incident: slug } as const;

test('a cohort’s own incident shows its title only to readers who were given it', () => {
  expect([incidentName(slug), incidentTitle(slug, {})]).toEqual(Array(2).fill('An incident set by the instructor'));
  expect(writingName(analysis, publicKatas)).toBe('Analysis of an incident set by the instructor');
  expect(writingName(analysis, publicKatas, { [slug]: 'Checkout outage' })).toBe('Analysis of “Checkout outage”');
});

test('a published incident is named by its publisher and day', () => {
  expect(incidentName('github-2018-10-21')).toBe('GitHub, 21 October 2018');
  expect(incidentName('constructor')).toBe('constructor');
});
