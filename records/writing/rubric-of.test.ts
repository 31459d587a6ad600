import { expect, test } from 'vitest';
import { catalogue } from '../../content/catalogue.ts';
import { explanationTasks } from '../../content/prose/explanations.ts';
import { rubricOf } from './rubric-of.ts';

const asked = [
  ...explanationTasks.map(({ kata }) => ({ kind: 'explanation' as const, kata })),
  ...catalogue
    .filter(({ status, prose }) => status === 'open' && prose === 'argument')
    .map(({ slug }) => ({ kind: 'argument' as const, kata: slug })),
];

test.each(asked)('the $kind for $kata has a rubric with unique line ids', (writing) => {
  const ids = rubricOf({ ...writing, incident: null }).lines.map(({ id }) => id);
  expect(ids.length).toBeGreaterThan(0);
  expect(new Set(ids).size).toBe(ids.length);
});
