import { expect, test } from 'vitest';
import { cohortHref, neighbourHref, partHref, readQuery } from './sheet-address.ts';

const query = readQuery({
  show: 'stuck',
  find: 'ada b',
  sort: ['a', 'b'],
  page: '2',
  kata: 'raft-election',
  other: 'x',
});

test('the cohort’s order and filter go along to the next learner and back, and this page’s own do not', () => {
  expect(neighbourHref('c', 'a', query)).toBe('/cohorts/c/learners/a?show=stuck&find=ada+b');
  expect(cohortHref('c', query)).toBe('/cohorts/c?show=stuck&find=ada+b');
  expect(cohortHref('c', readQuery({ page: '2' }))).toBe('/cohorts/c');
});

test('another filter begins at the first page', () => {
  expect(partHref('/x', query, { kata: 'logical-clocks' })).toBe('/x?show=stuck&find=ada+b&kata=logical-clocks');
  expect(partHref('/x', readQuery({}), {})).toBe('/x');
});
