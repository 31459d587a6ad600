/** Completion records: a learner creates or withdraws theirs, and anyone with the link reads it. */
import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import { countInWords } from '#content/standing/count-in-words.ts';
import { standard, standingOf } from '#content/standing/standard.ts';
import { now } from '#domain/clock.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { lockReviewers, readRecordedWork } from '#domain/work/standing/learner-work.ts';
import { database } from '#server/database.ts';
import { refused, missing, type Refused } from '#server/refusal.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { checkEntry, recordSnapshot, snapshotSchema, type EntryCheck, type RecordEntry } from './snapshot.ts';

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
  const snapshot = recordSnapshot(standingOf(work), hashes);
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

export interface CheckedRecord {
  name: string;
  issuedAt: Date;
  /** When it was checked against the stored work. */
  checkedAt: Date;
  /** Whether every entry holds. */
  holds: boolean;
  requirements: { number: number; sentence: string; entries: { entry: RecordEntry; check: EntryCheck }[] }[];
}

export type SharedRecord =
  | { kind: 'valid'; record: CheckedRecord }
  | { kind: 'withdrawn' }
  /** The token is malformed or does not exist. */
  | { kind: 'unknown' }
  | { kind: 'too-many'; retryInMs: number };

/** 128 bits in base64url. */
const tokenForm = /^[\w-]{22}$/;

/**
 * Anyone with the token may read the record. Each read checks it against the stored work again. Invalid tokens count
 * against the rate limit for `address`.
 */
export async function selectSharedRecord(token: string, address: string): Promise<SharedRecord> {
  const taken = await limits.recordsByAddress.take(address);
  if (taken.kind === 'exceeded') return { kind: 'too-many', retryInMs: taken.retryInMs };
  if (!tokenForm.test(token)) return { kind: 'unknown' };
  const row = await database().completionRecord.findUnique({
    where: { token },
    include: { account: { select: { removedAt: true } } },
  });
  if (row === null) return { kind: 'unknown' };
  await limits.recordsByAddress.giveBack(address);
  // Checking the owner also covers a record created just as they were removed, or from before removal withdrew records.
  if (row.withdrawnAt !== null || row.account.removedAt !== null) return { kind: 'withdrawn' };
  const { requirements } = snapshotSchema.parse(row.evidence);
  const { work, hashes } = await readRecordedWork(unrestricted(database(), 'record'), row.accountId);
  const checked = requirements.map((one) => ({
    ...one,
    entries: one.entries.map((entry) => ({ entry, check: checkEntry(entry, work, hashes) })),
  }));
  const holds = checked.every(({ entries }) => entries.every(({ check }) => check === 'holds'));
  const { name, issuedAt } = row;
  return { kind: 'valid', record: { name, issuedAt, checkedAt: now(), holds, requirements: checked } };
}

/** The learner's own valid record, or null. */
export async function selectOwnRecord({ id }: { id: string }): Promise<{ token: string; issuedAt: Date } | null> {
  const [record] = await database().$select<{ token: string; issuedAt: Date }[]>`
    select token, "issuedAt" from "CompletionRecord" where "accountId" = ${id}::uuid and "withdrawnAt" is null`;
  return record ?? null;
}
