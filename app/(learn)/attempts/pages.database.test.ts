import { expect, it, vi } from 'vitest';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import HistoryPage from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const endedAt = (minute: number) => {
  const at = new Date(Date.UTC(2026, 2, 1, 10, minute));
  return { startedAt: at, endedAt: at, end: 'abandoned' };
};

it('a learner pages through one kata’s history, and keeps the filter both ways', async () => {
  const learner = await someActor();
  await someAttempt(database(), learner.id, { kata: 'raft-election', ...endedAt(0) });
  for (let minute = 1; minute <= 41; minute += 1) await someAttempt(database(), learner.id, endedAt(minute));
  const newest = await readPage(HistoryPage, learner, { href: '/attempts?kata=logical-clocks' });
  expect(newest.text.match(/attempt \d+/g)).toHaveLength(40);
  expect(newest.targetsOf('Newest')).toEqual([]);

  const older = await readPage(HistoryPage, learner, { href: newest.targetsOf('Older')[0]! });
  expect(older.text.match(/attempt \d+/g)).toEqual(['attempt 1']);
  expect(older.targetsOf('Newest')).toEqual(['/attempts?kata=logical-clocks']);
  expect(older.targetsOf('Older')).toEqual([]);
});
