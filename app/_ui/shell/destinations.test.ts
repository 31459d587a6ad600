import { expect, test } from 'vitest';
import { barPages, destinationsFor, isWithin, mainPages, matching, teachingPages } from './destinations.ts';

const katas = [
  { slug: 'logical-clocks', title: 'Lamport and vector clocks' },
  { slug: 'raft-election', title: 'Raft leader election' },
];
const learns = { instructs: false, waiting: 0 };
const instructs = { instructs: true, waiting: 7 };
const titles = (query: string) => matching(destinationsFor(katas, true, learns), query).map(({ title }) => title);

test('Go to offers People only to an operator', () => {
  expect(destinationsFor(katas, false, learns).map(({ href }) => href)).toEqual([
    '/katas',
    '/learn',
    '/standing',
    '/attempts',
    '/concepts',
    '/spotting',
    '/break-it',
    '/katas/logical-clocks',
    '/katas/raft-election',
    '/settings',
    '/help',
  ]);
  expect(destinationsFor(katas, true, learns).map(({ href }) => href)).toContain('/people');
});

test('Go to offers Reviews to instructors, and Cohorts once to instructors and operators', () => {
  expect(teachingPages(learns)).toEqual([]);
  expect(teachingPages(instructs)).toEqual([
    { title: 'Reviews', href: '/reviews', count: 7 },
    { title: 'Cohorts', href: '/cohorts' },
  ]);
  const hrefs = (operator: boolean) => destinationsFor(katas, operator, instructs).map(({ href }) => href);
  expect(hrefs(false)).toContain('/reviews');
  expect(hrefs(true).filter((href) => href === '/cohorts')).toHaveLength(1);
});

test('an empty query lists every destination, in order', () => {
  expect(titles('  ')).toEqual([
    'Katas',
    'Learn',
    'Progress',
    'History',
    'Concepts',
    'Quiz',
    'Break it',
    'Lamport and vector clocks',
    'Raft leader election',
    'Settings',
    'Help',
    'Cohorts',
    'Installation',
    'People',
    'Publications',
    'Changes',
  ]);
});

test('a query’s words match anywhere, in any order and in any case', () => {
  expect(titles('CLOCKS vector')).toEqual(['Lamport and vector clocks']);
  expect(titles('election kata')).toEqual(['Raft leader election']);
  expect(titles('paxos')).toEqual([]);
});

test('a title that begins with the query comes before one that only contains it', () => {
  expect(titles('k')[0]).toBe('Katas');
  expect(titles('la')[0]).toBe('Lamport and vector clocks');
});

test('each main page has its own key', () => {
  expect(new Set(mainPages.map(({ key }) => key)).size).toBe(mainPages.length);
});

test.each([
  ['/', ['Katas']],
  ['/katas/raft-election/passed', ['Katas']],
  ['/concepts/quorums', ['Learn']],
  ['/spotting', ['Learn']],
  ['/break-it', ['Learn']],
  ['/standing', ['Progress']],
  ['/attempts/0193', ['Progress']],
  ['/attemptsx', []],
])('on %s the top bar marks %j', (path, marked) => {
  expect(barPages.filter((page) => isWithin(path, page)).map(({ title }) => title)).toEqual(marked);
});
