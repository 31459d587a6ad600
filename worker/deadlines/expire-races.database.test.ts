import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { graceMs } from '#contract/attempt/attempt.ts';
import { deadlineQueue } from '#contract/job/queue.ts';
import { withClock } from '#domain/clock.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { grant } from '#server/work/attempt/grant.ts';
import { selectOptionalAttempt } from '#server/work/attempt/queries.ts';
import { startWorking } from '../other-queues.ts';
import {
  queue,
  startedAt,
  deadlineAt,
  after,
  closed,
  expiring,
  expireAt,
  timed,
  save,
  submit,
  submissionsOf,
  text,
  waitingFor,
} from '../testing/timed-attempts.ts';
import { expire, expireOverdue } from './expire.ts';

withServerDatabase();

describe('extra time', () => {
  it('extra time postpones a deadline that is already queued', async () => {
    const { actor, id } = await timed();
    await save(actor, id, after(startedAt, 1000), 'x');
    const operator = await someActor(true);
    await withClock(after(deadlineAt, 1000), () => grant(operator, { attempt: id, minutes: 5 }));
    const later = after(deadlineAt, 5 * 60_000 + graceMs);
    expect(await expireAt(closed, id)).toEqual({ kind: 'not-yet', closesAt: later });
    expect(await waitingFor(id)).toHaveLength(2);
    expect(await expireAt(after(later, 1), id)).toMatchObject({ kind: 'expired' });
    expect(await submissionsOf(id)).toMatchObject([{ createdAt: after(deadlineAt, 5 * 60_000) }]);
  });

  it('extra time granted just as the attempt ends either postpones the end or is refused', async () => {
    const operator = await someActor(true);
    for (let round = 0; round < 5; round += 1) {
      const { actor, id } = await timed();
      await save(actor, id, after(startedAt, 1000), 'x');
      const [granted, expiry] = await Promise.all([
        withClock(closed, () => grant(operator, { attempt: id, minutes: 5 })),
        expireAt(closed, id),
      ]);
      expect([granted.kind, expiry.kind]).toSatisfy(([one, two]) =>
        one === 'granted' ? two === 'not-yet' : one === 'refused' && two === 'expired',
      );
    }
  });
});

describe('failing workers', () => {
  it('an attempt ends as of its deadline, even days later', async () => {
    const { actor, id } = await timed();
    await save(actor, id, after(startedAt, 1000), 'x');
    await expireAt(after(deadlineAt, 3 * 24 * 3_600_000), id);
    expect(await submissionsOf(id)).toMatchObject([{ createdAt: deadlineAt }]);
    expect((await selectOptionalAttempt(actor, id))?.state).toMatchObject({ endedAt: deadlineAt });
  });

  it('an attempt ends once, however many workers try to end it', async () => {
    const { actor, id } = await timed();
    await save(actor, id, after(startedAt, 1000), 'x');
    const expiries = await Promise.all([1, 2, 3, 4].map(() => expireAt(closed, id)));
    expect(expiries.map(({ kind }) => kind).sort()).toEqual(['expired', ...Array<string>(3).fill('nothing-to-do')]);
    expect(await expireAt(closed, id)).toEqual({ kind: 'nothing-to-do' });
    expect(await submissionsOf(id)).toHaveLength(1);
  });

  it('a failure half-way leaves the attempt open and unsubmitted, for the next try', async () => {
    const { actor, id } = await timed();
    await save(actor, id, after(startedAt, 1000), 'x');
    await database().$executeRaw`alter table pgboss.job_common add constraint refuse_all check (name = '') not valid`;
    try {
      await expect(expireAt(closed, id)).rejects.toThrow('refuse_all');
    } finally {
      await database().$executeRaw`alter table pgboss.job_common drop constraint refuse_all`;
    }
    expect(await submissionsOf(id)).toEqual([]);
    expect((await database().attempt.findUniqueOrThrow({ where: { id } })).endedAt).toBeNull();
    expect(await expireAt(closed, id)).toMatchObject({ kind: 'expired' });
  });

  it('a long-overdue attempt ends without its queued deadline, but a recent one does not', async () => {
    const old = await timed();
    const recent = await timed();
    await database().$executeRaw`delete from pgboss.job where name = ${deadlineQueue}`;
    await database().attempt.update({ where: { id: recent.id }, data: { deadlineAt: after(deadlineAt, 30_000) } });
    await expireOverdue(await expiring(after(deadlineAt, 60_001)));
    const ends = await database().attempt.findMany({ where: { id: { in: [old.id, recent.id] } } });
    expect(Object.fromEntries(ends.map((row) => [row.id, row.end]))).toEqual({
      [old.id]: 'expired',
      [recent.id]: null,
    });
  });

  it('a deadline ignores practice, ended and missing attempts', async () => {
    const actor = await someActor();
    const practice = await someAttempt(database(), actor.id, { startedAt });
    expect(await expireAt(closed, practice.id)).toEqual({ kind: 'nothing-to-do' });
    expect(await expireAt(closed, randomUUID())).toEqual({ kind: 'nothing-to-do' });
    const submitted = await timed();
    await database().attempt.update({ where: { id: submitted.id }, data: { endedAt: deadlineAt, end: 'handed_in' } });
    expect(await expireAt(closed, submitted.id)).toEqual({ kind: 'nothing-to-do' });
  });
});

it('a submission that races the deadline still counts for its attempt', async () => {
  for (let round = 0; round < 6; round += 1) {
    const { actor, id } = await timed();
    await save(actor, id, after(startedAt, 1000), 'the last draft');
    const [submitted, expiry] = await Promise.all([
      submit(actor, after(deadlineAt, graceMs), 'the last word'),
      expireAt(closed, id),
    ]);
    expect(expiry.kind).toBe('expired');
    expect(submitted).toMatchObject({ kind: 'accepted', attempt: id });
    expect(await database().attempt.count({ where: { accountId: actor.id } })).toBe(1);
    const rows = await submissionsOf(id);
    expect(rows.map(text)).toContain('the last word');
    expect(rows.every(({ createdAt }) => createdAt <= after(deadlineAt, graceMs))).toBe(true);
  }
});

it('workers take deadlines from the queue once they are due, even if one among them fails', async () => {
  // The queue uses its own clock, which no test sets. By that clock these attempts are long over.
  const one = await timed();
  const failing = await timed();
  const two = await timed();
  const boss = await queue();
  await startWorking(boss, {
    bury: () => Promise.resolve(),
    async expire(job) {
      if (job.attempt === failing.id) throw new Error('The connection was lost.');
      return expire(job, await expiring(new Date(), { boss }));
    },
  });
  await eventually(async () =>
    expect(await database().attempt.count({ where: { id: { in: [one.id, two.id] }, end: 'expired' } })).toBe(2),
  );
  await eventually(async () =>
    expect(await boss.findJobs(deadlineQueue, { data: { attempt: failing.id } })).toMatchObject([{ state: 'retry' }]),
  );
  await boss.stop({ graceful: false });
});
