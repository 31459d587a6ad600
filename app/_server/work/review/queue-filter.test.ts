import { expect, test } from 'vitest';
import { parseQueueFilter, queueAddress, reviewAddress } from './queue-filter.ts';

const cohort = '0190c1de-0000-7000-8000-00000000000a';

test('a review’s address keeps the filter, and drops empty and unknown values', () => {
  const filter = parseQueueFilter({
    incident: 'github-2018-10-21',
    kata: '',
    cohort: cohort.toUpperCase(),
    other: 'x',
  })!;
  expect(reviewAddress('7', filter)).toBe(`/reviews/7?cohort=${cohort}&kind=analysis&incident=github-2018-10-21`);
  expect(queueAddress(parseQueueFilter({ kata: 'raft-election' })!)).toBe(
    '/reviews?kind=explanation&kata=raft-election',
  );
  expect(queueAddress(parseQueueFilter({})!)).toBe('/reviews');
});

test('a malformed value makes the queue’s filter invalid', () => {
  const malformed = [{ cohort: '1' }, { kind: 'poem' }, { kind: ['analysis'] }, { incident: 'a\u0000' }];
  for (const query of [...malformed, { kata: 'a'.repeat(101) }, { section: 'a\u0000' }, { section: 'a'.repeat(1001) }])
    expect(parseQueueFilter(query)).toBeNull();
});
