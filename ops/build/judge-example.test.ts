// @slow
import { expect, test } from 'vitest';
import { example } from '#content/front-door/example.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { judgeExample, requestFor } from './judge-example.ts';

test('the landing page’s example matches the judge’s current verdict', async () => {
  expect(example, 'Run: npm run generate -- --front-door').toEqual(await judgeExample(judge));
});

test('the landing page’s one-line fix passes the whole suite', async () => {
  expect(await judge.grade(requestFor('fixed'))).toMatchObject({ kind: 'passed' });
});
