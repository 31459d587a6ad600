import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { saveDraft } from '../draft/save.ts';
import { askAboutCopy } from './requests.ts';

withServerDatabase();

const argument = { argument: 'why' };

/** A learner who gave up an attempt after its first draft. */
async function givenUp(): Promise<{ actor: Actor; attempt: string }> {
  const actor = await someActor();
  const { id } = await someAttempt(database(), actor.id);
  const content = { tab: randomUUID(), base: 0, language: 'typescript', source: 'saved', prose: argument };
  await saveDraft(actor, { attempt: id }, content);
  await database().attempt.update({ where: { id }, data: { endedAt: new Date(), end: 'abandoned' } });
  return { actor, attempt: id };
}

it('a browser’s unsaved copy counts as saved if any attempt at the kata holds its text', async () => {
  const { actor, attempt } = await givenUp();
  expect(await askAboutCopy(actor, { attempt, source: 'saved', prose: argument })).toEqual({ kind: 'held' });
  const next = await someAttempt(database(), actor.id);
  const common = { accountId: actor.id, kata: 'logical-clocks', language: 'typescript' };
  await database().submission.create({ data: { ...common, attemptId: next.id, source: Buffer.from('submitted') } });
  expect(await askAboutCopy(actor, { attempt, source: 'submitted', prose: null })).toEqual({ kind: 'held' });
});

it('the site reports a copy that it never received, and returns the attempt’s last draft', async () => {
  const { actor, attempt } = await givenUp();
  const last = { source: 'saved', prose: argument };
  for (const missing of [
    { source: 'typed later', prose: argument },
    { source: 'saved', prose: { argument: 'because' } },
  ])
    expect(await askAboutCopy(actor, { attempt, ...missing })).toEqual({ kind: 'missing', last });
  const blank = await someAttempt(database(), actor.id, { kata: 'raft-election' });
  expect(await askAboutCopy(actor, { attempt: blank.id, source: 'x', prose: null })).toEqual({
    kind: 'missing',
    last: null,
  });
});

it('a copy is hidden during a from-memory attempt of its kata, and another learner’s is refused', async () => {
  const { actor, attempt } = await givenUp();
  const copy = { attempt, source: 'saved', prose: argument };
  const stranger = await someActor();
  for (const [who, given] of [
    [stranger, copy],
    [null, copy],
    [actor, { ...copy, attempt: 'no-uuid' }],
    [actor, { ...copy, source: 'x'.repeat(262_145) }],
  ] as const)
    expect(await askAboutCopy(who, given)).toEqual({ kind: 'refused' });
  const deadlineAt = new Date(Date.now() + 1_200_000);
  await someAttempt(database(), actor.id, {
    mode: 'from_memory',
    startedAt: new Date(),
    limitSeconds: 1200,
    deadlineAt,
  });
  expect(await askAboutCopy(actor, copy)).toEqual({ kind: 'hidden' });
});

it('a copy is not saved by another learner’s text, another kata’s, or a submission without its prose', async () => {
  const { actor } = await givenUp();
  const { id: attempt, kata } = await someAttempt(database(), actor.id, { kata: 'raft-election' });
  const copy = { attempt, source: 'saved', prose: argument };
  expect(await askAboutCopy(actor, copy)).toEqual({ kind: 'missing', last: null });

  const classmate = await someActor();
  const { id } = await someAttempt(database(), classmate.id);
  expect(await askAboutCopy(classmate, { ...copy, attempt: id })).toEqual({ kind: 'missing', last: null });

  await saveDraft(actor, { attempt }, { tab: randomUUID(), base: 0, language: 'python', source: 'old' }, new Date(0));
  await database().submission.create({
    data: { accountId: actor.id, attemptId: attempt, kata, language: 'python', source: Buffer.from('saved') },
  });
  expect(await askAboutCopy(actor, copy)).toEqual({ kind: 'missing', last: { source: 'saved', prose: null } });
});
