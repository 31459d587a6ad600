/** Compares the policies with the database's own catalogue. */
import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import { scratchDatabase } from '#prisma/testing/scratch.ts';
import { query } from '#prisma/testing/tables.ts';
import { policiesFor } from './policies.ts';

const policies = policiesFor({ id: randomUUID(), addresses: [], spellings: [], invitations: [] });

/** Columns that look as if they could lead to a person, and need no policy. */
const harmless = [
  'Cohort.linkSecret',
  'OwnIncident.keyId',
  'Launch.frame',
  'Draft.tab',
  'LeisureDraft.tab',
  'Run.workerId',
  'Submission.workerId',
  'Submission.requestKey',
  'Review.cohortIds',
  'RegradeResult.cohortId',
  // Kept on purpose, for restores.
  'Erasure.invitations',
  // These go with their rows.
  'Account.email',
  'Identity.email',
  'PlatformLearner.invitationId',
  'Submission.attemptId',
  'Writing.attemptId',
  'Attempt.sessionId',
  'ExamBrowser.sessionId',
];

/** Keys to an account, keys that would block a deletion, uuids without a key, and addresses. */
async function withoutPolicy(url: string): Promise<string[]> {
  const columns = await query<{ name: string; target: string | null; cascades: boolean }>(
    url,
    `select own.relname || '.' || attname as name, target.relname as target, confdeltype = 'c' as cascades
    from pg_attribute join pg_class own on own.oid = attrelid
      left join pg_constraint on contype = 'f' and conrelid = attrelid and attnum = any(conkey)
      left join pg_class target on target.oid = confrelid
    where own.relnamespace = 'public'::regnamespace and own.relkind in ('r', 'p') and not attisdropped
      and (target.oid is not null or attname ~* '(email|accountId|byId)$'
        or atttypid in ('uuid'::regtype, 'uuid[]'::regtype) and attname <> 'id')`,
  );
  const losesRows = (table: string) =>
    policies.some((one) => one.treatment === 'deleted' && one.column.startsWith(`${table}.`));
  return columns
    .filter(({ target, cascades }) => target === null || target === 'Account' || (losesRows(target) && !cascades))
    .map(({ name }) => name)
    .filter((name) => !harmless.includes(name) && !policies.some(({ column }) => column === name))
    .sort();
}

test('every column that points at an account has a policy, and a new one is noticed', async () => {
  const url = await scratchDatabase('migrated');
  expect(await withoutPolicy(url), 'Add a line to domain/erasure/policies.ts').toEqual([]);
  await query(
    url,
    `create table "Prize" (winner uuid references "Account" on delete cascade, judge uuid, email text,
      work uuid references "Submission", cohort uuid references "Cohort")`,
  );
  expect(await withoutPolicy(url)).toEqual(['Prize.email', 'Prize.judge', 'Prize.winner', 'Prize.work']);
});
