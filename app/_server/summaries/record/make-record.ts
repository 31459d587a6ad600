/** Creates and withdraws a learner's completion record. */
import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import { countInWords } from '#content/standing/count-in-words.ts';
import { standard, standingOf } from '#content/standing/standard.ts';
import { now } from '#domain/clock.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { lockReviewers, readRecordedWork } from '#domain/work/standing/learner-work.ts';
import { database } from '#server/database.ts';
import { refused, missing, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { snapshotOf } from './snapshot.ts';

export type RecordMade =
  | { kind: 'made'; token: string }
  /** A valid record exists, and a learner can have only one at a time. */
  | { kind: 'already-made'; token: string }
  | Refused;

/**
 * Snapshots the current standing. Refuses unless all five requirements are met. Two concurrent calls create one record.
 */
export const makeRecord = (learner: Caller): Promise<RecordMade> =>
  answerJson({ schema: z.undefined(), limit: 'records', act: issue }, learner, undefined);

async function issue(learner: Actor): Promise<RecordMade> {
  const reviewers = await lockReviewers(database(), learner.id);
  const { work, hashes } = await readRecordedWork(unrestricted(database(), 'record'), learner.id);
  const snapshot = snapshotOf(standingOf(work), hashes);
  return database().$transaction(async (transaction) => {
    await transaction.$queryRaw`select id from "Account" where id = ${learner.id}::uuid for no key update`;
    const valid = await transaction.completionRecord.findFirst({
      where: { accountId: learner.id, withdrawnAt: null },
      select: { token: true },
    });
    if (valid !== null) return { kind: 'already-made', ...valid };
    if (snapshot === null)
      return refused(`You can create a record once you’ve met all ${countInWords(standard)} requirements.`);
    if ((await lockReviewers(transaction, learner.id)) < reviewers)
      return refused('One of your reviews has just changed. Try again.');
    const { token } = await transaction.completionRecord.create({
      data: {
        accountId: learner.id,
        token: randomBytes(16).toString('base64url'),
        name: learner.name,
        evidence: snapshot,
        issuedAt: now(),
      },
    });
    return { kind: 'made', token };
  });
}

export type RecordWithdrawn = { kind: 'withdrawn' } | Refused;

/** Withdraws a record permanently, and its link then says so. Withdrawing it again succeeds and changes nothing. */
export const withdrawRecord = (learner: Caller, token: unknown): Promise<RecordWithdrawn> =>
  answerJson({ schema: z.string().regex(/^[\w-]{1,100}$/), invalid: missing.record, act: withdraw }, learner, token);

async function withdraw(learner: Actor, token: string): Promise<RecordWithdrawn> {
  const own = { token, accountId: learner.id };
  const { count } = await database().completionRecord.updateMany({
    where: { ...own, withdrawnAt: null },
    data: { withdrawnAt: now() },
  });
  if (count === 1 || (await database().completionRecord.count({ where: own })) === 1) return { kind: 'withdrawn' };
  return refused(missing.record);
}
