import { randomUUID } from 'node:crypto';
import { describe, expect, it, vi } from 'vitest';
import { graceMs, settleMs } from '#contract/attempt/attempt.ts';
import { withClock } from '#domain/clock.ts';
import { selectOptionalAttempt } from '#domain/work/attempt/detail.ts';
import { withConnection } from '#prisma/connect.ts';
import { whileRefusingJobs } from '#prisma/queue/testing/jobs.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database, databaseUrl } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { grant } from '#server/work/attempt/grant.ts';
import {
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
} from '../testing/timed-attempts.ts';
import { sweepDeadlines } from './expire.ts';

withServerDatabase();

describe('extra time', () => {
  it('extra time postpones a deadline that has just passed', async () => {
    const { actor, id } = await timed();
    await save(actor, id, after(startedAt, 1000), 'x');
    const operator = await someActor(true);
    await withClock(after(deadlineAt, 1000), () => grant(operator, { attempt: id, minutes: 5 }));
    const later = after(deadlineAt, 5 * 60_000 + graceMs);
    expect(await expireAt(closed, id)).toEqual({ kind: 'not-yet', closesAt: later });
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
    expect((await selectOptionalAttempt(asViewer(actor), id))?.state).toMatchObject({ endedAt: deadlineAt });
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
    await whileRefusingJobs(database(), async () => {
      await expect(expireAt(closed, id)).rejects.toThrow('refuse_all');
    });
    expect(await submissionsOf(id)).toEqual([]);
    expect((await database().attempt.findUniqueOrThrow({ where: { id } })).endedAt).toBeNull();
    expect(await expireAt(closed, id)).toMatchObject({ kind: 'expired' });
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

describe('the sweep', () => {
  const due = after(deadlineAt, graceMs + settleMs);
  const endOf = async ({ id }: { id: string }): Promise<string | null> =>
    (await database().attempt.findUniqueOrThrow({ where: { id } })).end;

  it('a sweep ends an attempt as soon as its last saves have settled', async () => {
    const attempt = await timed();
    await sweepDeadlines(expiring(after(due, -1)));
    expect(await endOf(attempt)).toBeNull();
    await sweepDeadlines(expiring(due));
    expect(await endOf(attempt)).toBe('expired');
  });

  it('a worker whose clock runs ahead ends no attempt early', async () => {
    const { id } = await timed();
    await database().attempt.update({ where: { id }, data: { deadlineAt: new Date('2098-01-01') } });
    await sweepDeadlines(expiring(new Date('2099-01-01')));
    // A sweep may have listed the attempt just before a grant.
    expect(await expireAt(new Date('2099-01-01'), id)).toMatchObject({ kind: 'not-yet' });
    expect(await endOf({ id })).toBeNull();
  });

  it('a locked account delays nobody else’s deadline', async () => {
    const locked = await timed();
    const attempts = [locked, await timed()];
    await save(locked.actor, locked.id, after(startedAt, 1000), 'x');
    const log = vi.fn();
    await withConnection(databaseUrl(), async (holder) => {
      await holder.query(`begin; select from "Account" where id = '${locked.actor.id}' for update`);
      await sweepDeadlines(expiring(due, { log }));
      await holder.query('commit');
    });
    expect(await Promise.all(attempts.map(endOf))).toEqual([null, 'expired']);
    expect(log).not.toHaveBeenCalled();
    await sweepDeadlines(expiring(due));
    expect(await submissionsOf(locked.id)).toHaveLength(1);
  });

  it('an attempt that is locked or fails to end keeps no other open, and ends in the next sweep', async () => {
    const locked = await timed();
    const failing = await timed();
    const attempts = [locked, failing, await timed()];
    await save(failing.actor, failing.id, after(startedAt, 1000), 'x');
    const log = vi.fn();
    await whileRefusingJobs(database(), async () => {
      await database().$transaction(async (transaction) => {
        await transaction.$queryRaw`select id from "Attempt" where id = ${locked.id}::uuid for update`;
        await sweepDeadlines(expiring(due, { log }));
      });
    });
    expect(await Promise.all(attempts.map(endOf))).toEqual([null, null, 'expired']);
    expect(log).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(failing.id));
    await sweepDeadlines(expiring(due));
    expect(await Promise.all(attempts.map(endOf))).toEqual(['expired', 'expired', 'expired']);
    expect(await submissionsOf(failing.id)).toHaveLength(1);
  });
});
