import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { listComparable } from '#server/testing/history.ts';

withServerDatabase();

const at = new Date(Date.now() - 3_600_000);
const over = { endedAt: at, end: 'handed_in' as const };

async function draftOf(attemptId: string): Promise<void> {
  const draft = { attemptId, revision: 1, tab: randomUUID(), language: 'typescript', source: Buffer.from('x') };
  await database().draft.create({ data: { ...draft, savedAt: at } });
}

it('a learner compares an attempt only with their other attempts at the same kata', async () => {
  const actor = await someActor();
  const stranger = await someActor();
  const first = await someAttempt(database(), actor.id, over);
  await someAttempt(database(), actor.id, over); // An attempt with no work in it.
  const third = await someAttempt(database(), actor.id, { ...over, mode: 'timed' });
  const now = await someAttempt(database(), actor.id);
  const raft = await someAttempt(database(), actor.id, { ...over, kata: 'raft-election' });
  const theirs = await someAttempt(database(), stranger.id, over);
  for (const { id } of [first, now, raft, theirs]) await draftOf(id);
  const common = { accountId: actor.id, kata: 'logical-clocks', language: 'typescript', source: Buffer.from('x') };
  const submission = await database().submission.create({ data: { ...common, attemptId: third.id, createdAt: at } });

  const submissions = [{ id: submission.id, createdAt: at }];
  const drafts = [{ revision: 1, savedAt: at }];
  expect(await listComparable(actor, now.id)).toEqual([
    { id: third.id, mode: 'timed', number: 3, startedAt: third.startedAt, drafts: [], submissions },
    { id: first.id, mode: 'practice', number: 1, startedAt: first.startedAt, drafts, submissions: [] },
  ]);
  expect(await listComparable(stranger, now.id)).toEqual([]);
});

it('a learner compares analyses of the same incident, and never with hidden work', async () => {
  const actor = await someActor();
  const kata = 'outage-postmortem';
  const one = await someAttempt(database(), actor.id, { ...over, kata, incident: 'gitlab-2017-01-31' });
  const other = await someAttempt(database(), actor.id, { ...over, kata, incident: 'github-2018-10-21' });
  const same = await someAttempt(database(), actor.id, { ...over, kata, incident: 'gitlab-2017-01-31' });
  for (const { id } of [one, other, same]) await draftOf(id);
  expect((await listComparable(actor, one.id)).map(({ id }) => id)).toEqual([same.id]);

  const old = await someAttempt(database(), actor.id, over);
  const deadlineAt = new Date(Date.now() + 1_200_000);
  const fromMemory = { mode: 'from_memory', startedAt: new Date(), limitSeconds: 1200, deadlineAt } as const;
  const memory = await someAttempt(database(), actor.id, fromMemory);
  for (const { id } of [old, memory]) await draftOf(id);
  expect(await listComparable(actor, memory.id)).toEqual([]);
  expect(await listComparable(actor, old.id)).toEqual([]);
});
