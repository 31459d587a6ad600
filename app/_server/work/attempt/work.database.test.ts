import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import { selectLastLanguage } from '#domain/work/attempt/detail.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { after, startedAt } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';

withServerDatabase();

it('the start page offers the language last used for this kata, or else for any kata', async () => {
  const actor = await someActor();
  const lastFor = (slug: string, who = actor) => selectLastLanguage(asViewer(who), findKata(slug)!);
  const source = Buffer.from('// work');
  expect(await lastFor('raft-election')).toBeNull();

  const clocks = await someAttempt(database(), actor.id, { kata: 'logical-clocks' });
  for (const [revision, language] of [
    [1, 'typescript'],
    [2, 'javascript'],
  ] as const) {
    const savedAt = after(startedAt, revision);
    await database().draft.create({
      data: { attemptId: clocks.id, revision, tab: randomUUID(), language, source, savedAt },
    });
  }
  expect(await lastFor('raft-election')).toBe('javascript');

  const { id: attemptId, kata } = await someAttempt(database(), actor.id, { kata: 'raft-election' });
  const createdAt = after(startedAt, 1000);
  await database().submission.create({
    data: { accountId: actor.id, attemptId, kata, language: 'python', source, createdAt },
  });
  expect(await lastFor('idempotent-payments')).toBe('python');
  expect(await lastFor('logical-clocks')).toBe('javascript');
  expect(await lastFor('election-on-etcd')).toBe('python');
  expect(
    await selectLastLanguage(asViewer(actor), { ...findKata('election-on-etcd')!, languages: ['javascript'] }),
  ).toBe('javascript');
  expect(await lastFor('logical-clocks', await someActor())).toBeNull();
});
