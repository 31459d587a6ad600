import { expect, test } from 'vitest';
import type { QueueFilter } from '#domain/work/writing/queue.ts';
import { filterMenus, type QueueFacts } from './filter-menus.ts';

const own = 'own-0190c1de-0000-7000-8000-00000000000a';
const analyses = { kind: 'analysis', kata: 'outage-postmortem' } as const;
const facts: QueueFacts = {
  cohorts: [
    { id: 'a', name: 'Autumn' },
    { id: 's', name: 'Spring' },
  ],
  tallies: [
    { ...analyses, cohorts: ['a'], sections: [''], incident: own, count: 1 },
    { ...analyses, cohorts: ['a', 's'], sections: ['', ''], incident: 'github-2018-10-21', count: 2 },
    { cohorts: ['s'], sections: [''], kind: 'explanation', kata: 'raft-election', incident: null, count: 4 },
  ],
  titles: { [own]: 'Our outage' },
};

const shown = (filter: QueueFilter, given = facts) =>
  filterMenus(given, filter).map(({ choices }) =>
    choices.map(({ name, count, chosen }) => `${chosen ? '*' : ''}${name} ${count}`),
  );

test('each filter menu counts the texts that match the other, and omits empty choices', () => {
  expect(shown({ cohort: 'a', kind: 'analysis' })).toEqual([
    ['All cohorts 3', '*Autumn 3', 'Spring 2'],
    ['All texts 3', '*Analyses 3', 'GitHub, 21 October 2018 2', 'Our outage 1'],
  ]);
  expect(shown({})[0]).toEqual(['*All cohorts 7', 'Autumn 3', 'Spring 6']);
});

test('an instructor of one cohort gets no menu of cohorts, and a choice stays when its last text is done', () => {
  const done = { ...facts, cohorts: facts.cohorts.slice(0, 1), tallies: [] };
  expect(shown({ kind: 'explanation', kata: 'raft-election' }, done)).toEqual([
    ['All texts 0', '*Raft leader election 0'],
  ]);
});

test('a section counts only in its own cohort, and the other menus keep it', () => {
  const sections = [['Lab 10'], ['Lab 2', 'Lab 10'], ['']];
  const given = { ...facts, tallies: facts.tallies.map((tally, at) => ({ ...tally, sections: sections[at]! })) };
  expect(shown({ cohort: 'a', section: 'Lab 10' }, given)).toEqual([
    ['All cohorts 3', '*Autumn 1', 'Spring 2'],
    ['All sections 3', 'Lab 2 2', '*Lab 10 1'],
    ['*All texts 1', 'Analyses 1', 'Our outage 1'],
  ]);
});
