/** Records of completion and of tracks: a learner creates or withdraws theirs, and anyone with a link reads it. */
import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import { groupByTrack } from '#content/kata-definition/tracks.ts';
import { countInWords } from '#content/standing/count-in-words.ts';
import { standard, standingOf } from '#content/standing/standard.ts';
import { trackIds, type TrackId } from '#contract/folder/tracks.ts';
import { now } from '#domain/clock.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { lockReviewers, readRecordedWork } from '#domain/work/standing/learner-work.ts';
import { database } from '#server/database.ts';
import { refused, missing, type Refused } from '#server/refusal.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { checkEntry, recordSnapshot, snapshotSchema, type EntryCheck, type RecordEntry } from './snapshot.ts';
import { trackSnapshot, trackSnapshotSchema, type SolvedKata } from './track-snapshot.ts';

export type RecordMade =
  | { kind: 'made'; token: string }
  /** A valid record exists, and a learner can have only one of each at a time. */
  | { kind: 'already-made'; token: string }
  | Refused;

/**
 * Snapshots the track with this id, or without one the completion standard. Refuses unless that is finished. Two
 * concurrent calls create one record.
 */
export const makeRecord = (learner: Caller, track?: unknown): Promise<RecordMade> =>
  answerJson(
    { schema: z.enum(trackIds).optional(), invalid: 'That track doesn’t exist.', limit: 'records', act: issue },
    learner,
    track,
  );

async function issue(learner: Actor, trackId: TrackId | undefined): Promise<RecordMade> {
  const reviewers = await lockReviewers(database(), learner.id);
  const { work, hashes } = await readRecordedWork(unrestricted(database(), 'record'), learner.id);
  // Only an own kata's verdicts can await an exam's release, and no track has an own kata.
  const track = groupByTrack(publicKatas.all).find(({ id }) => id === trackId);
  const snapshot = track ? trackSnapshot(track, work, hashes) : recordSnapshot(standingOf(work), hashes);
  const condition = track ? 'solved every kata in this track' : `met all ${countInWords(standard)} requirements`;
  const about = { accountId: learner.id, track: trackId ?? null };
  return database().$transaction(async (transaction) => {
    await transaction.$queryRaw`select id from "Account" where id = ${learner.id}::uuid for no key update`;
    const valid = await transaction.completionRecord.findFirst({
      where: { ...about, withdrawnAt: null },
      select: { token: true },
    });
    if (valid !== null) return { kind: 'already-made', ...valid };
    if (snapshot === null) return refused(`You can create a record once you’ve ${condition}.`);
    if ((await lockReviewers(transaction, learner.id)) < reviewers)
      return refused('One of your reviews has just changed. Try again.');
    const { token } = await transaction.completionRecord.create({
      data: {
        ...about,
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

export interface CheckedEntry {
  entry: RecordEntry;
  check: EntryCheck;
}

interface Checked {
  name: string;
  issuedAt: Date;
  /** When it was checked against the stored work. */
  checkedAt: Date;
  /** Whether every entry holds. */
  holds: boolean;
}

export interface CompletionRecord extends Checked {
  kind: 'completion';
  requirements: { number: number; sentence: string; entries: CheckedEntry[] }[];
}

export interface TrackRecord extends Checked {
  kind: 'track';
  title: string;
  katas: (Omit<SolvedKata, 'entries'> & { entries: CheckedEntry[] })[];
}

export type CheckedRecord = CompletionRecord | TrackRecord;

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
  const { work, hashes } = await readRecordedWork(unrestricted(database(), 'record'), row.accountId);
  const withChecks = <Section extends { entries: RecordEntry[] }>({ entries, ...section }: Section) => ({
    ...section,
    entries: entries.map((entry) => ({ entry, check: checkEntry(entry, work, hashes) })),
  });
  const about = { name: row.name, issuedAt: row.issuedAt, checkedAt: now() };
  if (row.track === null) {
    const requirements = snapshotSchema.parse(row.evidence).requirements.map(withChecks);
    return { kind: 'valid', record: { kind: 'completion', ...about, holds: allHold(requirements), requirements } };
  }
  const stored = trackSnapshotSchema.parse(row.evidence);
  const katas = stored.katas.map(withChecks);
  return { kind: 'valid', record: { kind: 'track', ...about, holds: allHold(katas), title: stored.title, katas } };
}

const allHold = (sections: readonly { entries: CheckedEntry[] }[]): boolean =>
  sections.every(({ entries }) => entries.every(({ check }) => check === 'holds'));

export interface OwnRecord {
  /** Null for the record of completion. */
  track: string | null;
  token: string;
  issuedAt: Date;
}

/** The learner's own valid records. */
export const listOwnRecords = ({ id }: { id: string }): Promise<OwnRecord[]> =>
  database().$select<OwnRecord[]>`
    select track, token, "issuedAt" from "CompletionRecord" where "accountId" = ${id}::uuid and "withdrawnAt" is null`;

/** The learner's own valid record of completion, or null. */
export const selectOwnRecord = async (learner: { id: string }): Promise<OwnRecord | null> =>
  (await listOwnRecords(learner)).find(({ track }) => track === null) ?? null;
