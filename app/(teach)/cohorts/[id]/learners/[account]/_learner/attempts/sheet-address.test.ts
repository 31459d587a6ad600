import { expect, test } from 'vitest';
import { hrefIn, readQuery } from './sheet-address.ts';

const query = readQuery({
  show: 'stuck',
  find: 'ada b',
  sort: ['a', 'b'],
  page: '2',
  kata: 'raft-election',
  other: 'x',
});

test('links to the next learner keep the cohort’s order and filter, but not this page’s', () => {
  expect(hrefIn('/cohorts/c/learners/a', query)).toBe('/cohorts/c/learners/a?show=stuck&find=ada+b');
  expect(hrefIn('/cohorts/c', query)).toBe('/cohorts/c?show=stuck&find=ada+b');
  expect(hrefIn('/cohorts/c', readQuery({ page: '2' }))).toBe('/cohorts/c');
});

test('a new filter starts at the first page', () => {
  expect(hrefIn('/x', query, { kata: 'logical-clocks' })).toBe('/x?show=stuck&find=ada+b&kata=logical-clocks');
  expect(hrefIn('/x', readQuery({}), {})).toBe('/x');
});
