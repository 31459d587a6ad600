/** How an attempt ends if its last draft is too large to submit. */
import { expect, it } from 'vitest';
import { withClock } from '#domain/clock.ts';
import { selectOptionalAttempt } from '#domain/work/attempt/detail.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { end } from '#server/work/attempt/requests.ts';
import { after, closed, expireAt, save, startedAt, submissionsOf, text, timed } from '../testing/timed-attempts.ts';

withServerDatabase();

const largest = 'x'.repeat(65_536);
const oversized = `${largest}y`;
const at = (seconds: number): Date => after(startedAt, seconds * 1000);

it('the deadline submits the last draft within the size limit', async () => {
  const { actor, id } = await timed();
  for (const [index, source] of [largest.slice(2), largest.slice(1), largest, oversized].entries())
    await save(actor, id, at(index + 1), source);
  await expireAt(closed, id);
  expect((await submissionsOf(id)).map(text)).toEqual([largest]);
  expect((await selectOptionalAttempt(asViewer(actor), id))?.draft?.source).toBe(oversized);
});

it('the deadline submits no code if every draft is over the size limit', async () => {
  const { actor, id } = await timed();
  await save(actor, id, at(1), oversized);
  expect(await expireAt(closed, id)).toEqual({ kind: 'expired', submission: null, writing: null });
});

it('the deadline submits the newest prose even if that draft’s code is too large', async () => {
  const { actor, id } = await timed();
  await database().attempt.update({ where: { id }, data: { kata: 'idempotent-payments' } });
  await save(actor, id, at(1), 'fits', { argument: 'older' });
  await save(actor, id, at(2), oversized, { argument: 'newer' });
  await expireAt(closed, id);
  expect((await submissionsOf(id)).map(text)).toEqual(['fits']);
  const writing = await database().writing.findFirstOrThrow({ where: { attemptId: id } });
  expect(Buffer.from(writing.text).toString()).toContain('newer');
});

it('a learner must shorten oversized code before finishing the attempt', async () => {
  const { actor, id } = await timed();
  const endAt = (seconds: number) => withClock(at(seconds), () => end(actor, { attempt: id, as: 'handed-in' }));
  await save(actor, id, at(1), oversized);
  expect(await endAt(2)).toEqual({ kind: 'refused', message: expect.stringContaining('over the 64 KiB limit') });
  await save(actor, id, at(3), largest);
  expect(await endAt(4)).toMatchObject({ kind: 'ended' });
  expect((await submissionsOf(id)).map(text)).toEqual([largest]);
});
