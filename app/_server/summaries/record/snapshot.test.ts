import { expect, it } from 'vitest';
import { requiredKatas } from '#content/standing/required-katas.ts';
import { standingOf } from '#content/standing/standard.ts';
import type { SubmissionItem, WorkItem } from '#content/standing/work.ts';
import {
  accepted,
  analysis,
  argument,
  attempt,
  explanation,
  returned,
  selfAssessed,
  submission,
} from '#content/testing/work-items.ts';
import { checkEntry, recordSnapshot } from './snapshot.ts';

const fast = submission(attempt('logical-clocks', 'timed'), { usedMs: 1 });
const remembered = submission(attempt('logical-clocks', 'from-memory'), { part: 'Process' });
const paid = submission(attempt('idempotent-payments', 'timed'));
const argued = argument(paid.attempt);
const sentences = requiredKatas.map((kata) => explanation(kata, { review: accepted }));
const work = [
  fast,
  submission(attempt('logical-clocks', 'timed')),
  remembered,
  submission(attempt('raft-election', 'timed')),
  paid,
  argued,
  ...['one', 'two', 'three'].map((incident) =>
    analysis(attempt('outage-postmortem', 'timed', { incident }), { review: accepted }),
  ),
  ...sentences,
];
const hashes = new Map(work.map(({ id }) => [id, 'a hash']));
const entries = recordSnapshot(standingOf(work), hashes)!.requirements.map((one) => one.entries);
const checkPayments = (...stored: WorkItem[]) => checkEntry(entries[2]![0]!, stored, hashes);

it('a record names just enough work, with the pass from memory and the best whole one', () => {
  expect(entries.map(({ length }) => length)).toEqual([2, 1, 1, 2, 4]);
  expect(entries[0]).toMatchObject([{ submission: remembered.id, part: 'Process' }, { submission: fast.id }]);
});

it('a record vouches for payments only while it finds the pass and the argument', () => {
  expect(checkPayments(argued, paid)).toBe('holds');
  expect(checkPayments(paid)).toBe('not-found');
  expect(checkPayments(argued)).toBe('not-found');
});

it.each<[string, Partial<SubmissionItem>]>([
  ['outcome', { outcome: 'failed' }],
  ['kata', { kata: 'raft-election' }],
  ['attempt', { attempt: fast.attempt }],
  ['mode', { attempt: { ...paid.attempt, mode: 'practice' } }],
  ['suite', { suite: 'another' }],
  ['trace', { traceHash: 'another' }],
])('a record notices that a pass’s %s has changed', (_what, change) => {
  expect(checkPayments({ ...paid, ...change }, argued)).toBe('differs');
});

it('a record notices that an instructor no longer accepts a text', () => {
  const checks = [accepted, returned, selfAssessed].map((review) =>
    checkEntry(entries[4]![0]!, [{ ...sentences[0]!, review }], hashes),
  );
  expect(checks).toEqual(['holds', 'differs', 'differs']);
});
