import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import { selectAttemptNews } from '#domain/work/summary/attempt-news.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';

withServerDatabase();

test('simultaneous reads of attempts share one statement, and each gets its own answer', async () => {
  const ada = await someActor();
  const bob = await someActor();
  const hers = await someAttempt(database(), ada.id);
  const his = await someAttempt(database(), bob.id, { kata: 'raft-election' });
  const statements = await statementsOf(async () => {
    const rows = await Promise.all([
      selectAttemptNews(asViewer(ada), randomUUID(), sessionFor(ada)!),
      selectAttemptNews(asViewer(bob), his.id, sessionFor(bob)!),
      selectAttemptNews(asViewer(ada), hers.id, { ...sessionFor(ada)!, version: -1 }),
      selectAttemptNews(asViewer(ada), hers.id, sessionFor(ada)!),
      selectAttemptNews(asViewer(bob), his.id),
    ]);
    expect(rows.map((row) => row && row.kata)).toEqual([null, his.kata, null, hers.kata, his.kata]);
  });
  expect(statements).toHaveLength(1);
});
