import { expect, it } from 'vitest';
import { differences, merge } from './merge-texts.ts';

const theirs = ['The network.', 'Theirs.', '', 'their line'];
const mine = ['The network.', 'Mine.', 'Raft.', ''];

it('a merge finds the fields that differ', () => {
  expect(differences(theirs, mine)).toEqual([
    { field: 1, left: 'Theirs.', right: 'Mine.' },
    { field: 2, left: '', right: 'Raft.' },
    { field: 3, left: 'their line', right: '' },
  ]);
  expect(differences(mine, mine)).toEqual([]);
});

it('a merge keeps this tab’s text by default, unless it is empty', () => {
  expect(merge(theirs, mine, { 3: 'mine' })).toEqual(mine);
  expect(merge(theirs, mine, {})).toEqual(['The network.', 'Mine.', 'Raft.', 'their line']);
});

it('a learner can keep the other tab’s text, or both texts', () => {
  expect(merge(theirs, mine, { 1: 'both', 2: 'theirs', 3: 'both' })).toEqual([
    'The network.',
    'Theirs.\n\nMine.',
    '',
    'their line',
  ]);
});
