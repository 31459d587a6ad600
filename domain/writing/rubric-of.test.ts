import { expect, test } from 'vitest';
import { catalogue } from '#content/catalogue.ts';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { rubricOf } from './rubric-of.ts';

const asked = catalogue.flatMap(({ slug, explanation, prose }) => [
  ...(explanation ? [{ kind: 'explanation' as const, kata: slug }] : []),
  ...(prose === 'argument' ? [{ kind: prose, kata: slug }] : []),
]);

test.each(asked)('the $kind for $kata has a rubric with unique line ids', (writing) => {
  const ids = rubricOf({ ...writing, incident: null }).lines.map(({ id }) => id);
  expect(ids.length).toBeGreaterThan(0);
  expect(new Set(ids).size).toBe(ids.length);
});

test('an analysis of any incident has one rubric line per question', () => {
  for (const { slug } of incidents) {
    const { lines } = rubricOf({ kind: 'analysis', kata: 'outage-postmortem', incident: slug });
    expect(lines.map(({ id }) => id)).toEqual(['q1', 'q2', 'q3', 'q4', 'q5', 'q6']);
  }
});

test.each([
  { kind: 'explanation', kata: 'constructor', incident: null },
  { kind: 'argument', kata: 'logical-clocks', incident: null },
  { kind: 'analysis', kata: 'outage-postmortem', incident: 'forgotten' },
] as const)('a missing rubric for the $kind of $kata is an error', (writing) => {
  expect(() => rubricOf(writing)).toThrow('There is no key');
});
