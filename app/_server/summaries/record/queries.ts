/** Completion record queries, for their owners and for anyone with the link. */
import { now } from '#domain/clock.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { readRecordedWork } from '#domain/work/standing/learner-work.ts';
import { database } from '#server/database.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { checkEntry, snapshotSchema, type EntryCheck, type RecordEntry } from './snapshot.ts';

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
