import { expect, test } from 'vitest';
import { catalogue, findKata } from '../catalogue.ts';
import { accepted, analysis, attempt, into, submission } from '../testing/work-items.ts';
import { familyMarks, marksReachedBy } from './family-marks.ts';
import type { WorkItem } from './work.ts';

const raft = findKata('raft-election')!;
const timed = attempt(raft.slug, 'timed');
const practised = submission(attempt(raft.slug, 'practice', { end: 'abandoned' }));
const analysed = (incident: string) =>
  analysis(attempt('outage-postmortem', 'timed', { incident }), { review: accepted });

test.each<[string, string[], WorkItem[]]>([
  ['a failure', [], [submission(timed, { outcome: 'failed' })]],
  ['a given-up pass', [], [submission({ ...timed, end: 'abandoned' })]],
  ['a pass in practice', ['solved'], [practised]],
  ['a pass in overtime', ['solved'], [submission(timed, { at: into(timed, 70) })]],
  ['a timed pass', ['solved', 'in-time'], [submission(timed)]],
  [
    'a part from memory',
    ['solved', 'from-memory'],
    [submission(attempt('logical-clocks', 'from-memory'), { part: 'process' })],
  ],
  [
    'a second language in the same attempt',
    ['solved', 'in-time'],
    [submission(timed), submission(timed, { language: 'go' })],
  ],
  [
    'a second pass on etcd',
    ['solved', 'in-time', 'another-way'],
    [submission(timed), submission(attempt('election-on-etcd', 'timed'))],
  ],
  ['one incident twice', ['solved', 'in-time'], [analysed('a'), analysed('a')]],
  ['a second incident', ['solved', 'in-time', 'another-way'], [analysed('a'), analysed('b')]],
])('%s reaches the marks %j', (_, expected, work) => {
  const marks = familyMarks(work, findKata(work.at(-1)!.kata)!, catalogue);
  expect(marks.filter(({ reached }) => reached).map(({ id }) => id)).toEqual(expected);
});

test('a family has only the marks that a learner can reach', () => {
  const inOneLanguage = { ...raft, languages: ['typescript', 'javascript'] as const };
  expect(familyMarks([], inOneLanguage, [inOneLanguage]).map(({ id }) => id)).toEqual([
    'solved',
    'in-time',
    'from-memory',
  ]);
  expect(familyMarks([], findKata('outage-postmortem')!, catalogue).map(({ id }) => id)).not.toContain('from-memory');
});

test('an attempt gets credit only for the marks that it added', () => {
  expect(marksReachedBy(timed.id, [practised, submission(timed)], raft, catalogue)).toEqual(['in-time']);
});
