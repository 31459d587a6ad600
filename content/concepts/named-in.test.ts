import { expect, test } from 'vitest';
import { concepts } from './concepts.ts';
import { namedIn } from './named-in.ts';

test.each(concepts)('the glossary’s name “$name” names that concept alone', ({ id, name }) => {
  expect(namedIn(name)).toEqual([id]);
});

test.each([
  [
    'I would cite failure detectors, replication and leader election.',
    ['failure-detectors', 'leader-election', 'replication'],
  ],
  ['A FAILURE DETECTOR', ['failure-detectors']],
  ['the failure-detector’s verdict', ['failure-detectors']],
  ['**Leader**\n_elections_', ['leader-election']],
  ['one fallacy', ['fallacies']],
  ['Retries, and time-outs', ['overload']],
  ['clock synchronization', ['physical-clocks']],
  ['clock synchronisation', ['physical-clocks']],
  ['Lamport’s clocks', ['happens-before']],
  ['no happens-before edge', ['happens-before']],
  ['(CAP)', ['partitions']],
  ['a disk partition, then a network partition', ['partitions']],
  ['idem\u00ADpotent', ['idempotency']],
  ['blast\u00A0radius', ['blast-radius']],
])('the text %j mentions the concepts %j', (text, ids) => {
  expect(namedIn(text)).toEqual(ids);
});

test.each([
  '',
  'In terms of cost, the content delivery network hit its cap, and the load was skewed.',
  'This happens before the failover, and happened before too.',
  'CAPACITY, a recap, an inconsistency, repartition, quorumé',
  'They lost the leader. Election night was busy.',
  'After the failure, detectors of smoke went off.',
  'Two disk partitions filled up, because of one partition key.',
  'See https://example.com/replication/quorum for more.',
])('the text %j mentions no concept', (text) => {
  expect(namedIn(text)).toEqual([]);
});
