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

test('links to the next learner keep the cohort’s order and filter, but not this page’s', () => {
  expect(neighbourHref('c', 'a', query)).toBe('/cohorts/c/learners/a?show=stuck&find=ada+b');
  expect(cohortHref('c', query)).toBe('/cohorts/c?show=stuck&find=ada+b');
  expect(cohortHref('c', readQuery({ page: '2' }))).toBe('/cohorts/c');
});

test('a new filter starts at the first page', () => {
  expect(partHref('/x', query, { kata: 'logical-clocks' })).toBe('/x?show=stuck&find=ada+b&kata=logical-clocks');
  expect(partHref('/x', readQuery({}), {})).toBe('/x');
});
