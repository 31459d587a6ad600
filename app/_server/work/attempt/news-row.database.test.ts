import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { database } from '#server/database.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectNewsRow } from './news-row.ts';

withServerDatabase();

test('simultaneous reads of attempts share one statement, and each gets its own answer', async () => {
  const ada = await someActor();
  const bob = await someActor();
  const hers = await someAttempt(database(), ada.id);
  const his = await someAttempt(database(), bob.id);
  const statements = await statementsOf(async () => {
    const rows = await Promise.all([
      selectNewsRow(randomUUID(), sessionFor(ada)!),
      selectNewsRow(his.id, sessionFor(bob)!),
      selectNewsRow(hers.id, { ...sessionFor(ada)!, version: -1 }),
      selectNewsRow(hers.id, sessionFor(ada)!),
      selectNewsRow(his.id),
    ]);
    expect(rows.map((row) => row && row.accountId)).toEqual([null, bob.id, null, ada.id, bob.id]);
  });
  expect(statements).toHaveLength(1);
});
