import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { hourMs, minuteMs } from '#contract/time-units.ts';
import { withClock } from '#domain/clock.ts';
import { dailyBytes, selectQuota } from '#domain/work/attempt/quota.ts';
import { selectOptionalDraft } from '#domain/work/draft/read-drafts.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { after, deadlineAt, kata, started, startedAt } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { listDrafts } from '#server/testing/history.ts';
import { end } from '#server/work/attempt/requests.ts';
import { saveDraft, type SaveOutcome } from '#server/work/draft/save.ts';
import { submitJob } from '#server/work/submission/submit.ts';
import { receiveExplanation } from '#server/work/writing/standalone-texts.ts';
import type { Actor } from '../session/actor.ts';

withServerDatabase();

const solution = { kata, language: 'typescript', source: 'export class Process {}' };

/** An account that has used up its daily quota since `startedAt`. */
async function prolific(bytes = dailyBytes): Promise<Actor> {
  const actor = await someActor();
  await database().quotaUse.create({ data: { accountId: actor.id, dayFrom: startedAt, bytes } });
  return actor;
}

const save = (actor: Actor, attempt: string, at: Date, source: string, base: number): Promise<SaveOutcome> =>
  withClock(at, () =>
    saveDraft(actor, { attempt }, { tab: randomUUID(), base, language: 'typescript', source, unsavedMs: 2000 }),
  );

describe('a used-up daily quota', () => {
  it('a learner over quota still saves once a minute, replacing the previous draft', async () => {
    const actor = await prolific();
    const { id } = await started(actor, 'timed');
    expect(await save(actor, id, after(startedAt, hourMs / 12), 'one', 0)).toMatchObject({
      kind: 'saved',
      revision: 1,
    });
    expect(await save(actor, id, after(startedAt, hourMs / 12), 'two', 1)).toEqual({
      kind: 'refused',
      because: 'over-quota',
      message:
        'You’ve exceeded your account’s limit of 256 MiB of saved work per day. For the next 24 hours, your changes will be saved once a minute.',
    });
    expect(await listDrafts(asViewer(actor), id)).toHaveLength(1);
  });

  it('a learner over quota can still save in the last second before the deadline', async () => {
    const actor = await prolific();
    const { id } = await started(actor, 'timed');
    const at = (ms: number) => after(deadlineAt, ms);
    expect(await save(actor, id, at(-30_000), 'begun', 0)).toMatchObject({ kind: 'saved' });
    expect(await save(actor, id, at(-20_000), 'more', 1)).toMatchObject({ because: 'over-quota' });
    expect(await save(actor, id, at(-700), 'nearly done', 1)).toMatchObject({ kind: 'saved', revision: 2 });
    expect(await save(actor, id, at(0), 'done', 2)).toMatchObject({ kind: 'saved', revision: 3 });
    expect((await listDrafts(asViewer(actor), id)).map(({ revision }) => revision)).toEqual([3]);
    expect((await selectOptionalDraft(asViewer(actor), id, 3))?.source).toBe('done');
  });

  it('a learner over quota cannot submit or run, but ending an attempt submits its draft', async () => {
    const actor = await prolific();
    const { id } = await started(actor, 'timed');
    const at = after(startedAt, minuteMs);
    await save(actor, id, at, 'export class Process {}', 0);
    for (const kind of ['submission', 'run'] as const)
      expect(await withClock(at, () => submitJob(kind, actor, solution))).toEqual({
        kind: 'refused',
        message:
          'You’ve exceeded your account’s limit of 256 MiB of saved work per day. Your work is kept here. Try again in 24 hours. If time runs out, your last draft will still be submitted.',
      });
    const ended = await withClock(at, () => end(actor, { attempt: id, as: 'handed-in' }));
    expect(ended).toMatchObject({ kind: 'ended', submission: expect.any(String) });
  });

  it('the quota also holds back standalone texts, and affects no other learner', async () => {
    const actor = await prolific();
    const other = await someActor();
    const write = (who: Actor, sentence: string, base: number) =>
      withClock(after(startedAt, minuteMs), () =>
        saveDraft(who, { standalone: { kind: 'explanation', kata } }, { tab: randomUUID(), base, prose: { sentence } }),
      );
    expect(await write(actor, 'one', 0)).toMatchObject({ kind: 'saved' });
    expect(await write(actor, 'two', 1)).toMatchObject({ because: 'over-quota' });
    const sentence = 'Each process counts its own events, and messages carry the counts along.';
    const explain = () => receiveExplanation(actor, { kata, sentence, revision: 1 });
    expect(await withClock(after(startedAt, minuteMs), explain)).toMatchObject({
      kind: 'refused',
      message: expect.stringContaining('Your work is kept here.'),
    });
    expect(await write(other, 'one', 0)).toMatchObject({ kind: 'saved' });
    expect(await write(other, 'two', 1)).toMatchObject({ kind: 'saved' });
  });

  it('the quota renews a day later', async () => {
    const actor = await prolific();
    const { id } = await started(actor, 'practice');
    const late = after(startedAt, 24 * hourMs - 1);
    const next = after(startedAt, 24 * hourMs);
    expect(await selectQuota(asViewer(actor), late)).toEqual({ kind: 'used-up', renewsInMs: 1 });
    for (let base = 0; base < 5; base += 1)
      expect(await save(actor, id, next, `${base}`, base)).toMatchObject({ kind: 'saved' });
    expect(await withClock(next, () => submitJob('submission', actor, solution))).toMatchObject({ kind: 'accepted' });
    const use = await database().quotaUse.findUniqueOrThrow({ where: { accountId: actor.id } });
    expect(use).toMatchObject({ dayFrom: next, bytes: 5n });
  });
});

it('the quota counts every save in full, and verdicts too', async () => {
  const size = 40_000;
  const actor = await prolific(dailyBytes - 3 * size);
  const { id } = await started(actor, 'practice');
  const at = after(startedAt, minuteMs);
  const isUsedUp = async () => (await selectQuota(asViewer(actor), at)).kind === 'used-up';
  await save(actor, id, at, 'a'.repeat(size), 0);
  await save(actor, id, at, 'b'.repeat(size), 1);
  expect(await isUsedUp()).toBe(false);
  const received = await withClock(at, () => submitJob('submission', actor, solution));
  const verdict = { noise: Buffer.from(crypto.getRandomValues(new Uint8Array(size))).toString('base64') };
  if (received.kind === 'accepted')
    await database().submission.update({ where: { id: received.id }, data: { verdict } });
  expect(await isUsedUp()).toBe(true);
});
