/**
 * Whether a reader sees what a piece of work holds: its sources, verdicts, broken rules, text and comments. Every read
 * of another person's content applies a condition from here, or takes a `Seen` row that one has passed. A text's
 * reviewers read it by `belongsToCohort` too. Hidings and private incidents close more.
 */
import { Prisma } from '#prisma/generated/client.ts';
import { isKataKnownTo } from './private-work.ts';
import type { CohortReader, Viewer } from './reader.ts';
import { isManagedBy, isShown, joinShown } from './sharing.ts';

const { sql } = Prisma;

type Reader = Viewer | CohortReader;

/**
 * Those of the attempts `a` whose content is shared with the reader, by consent or as a sitting, unless their kata is
 * private. `readTries` caches by `readVersions`, which must cover each table that decides about a whole attempt.
 */
const sharedAmong = (reader: Reader, attempts: Prisma.Sql): Prisma.Sql => sql`(
  select a.id as "sharedId", since, until, "hasLeft" from ${attempts} as a
  join "Membership" m on m."accountId" = a."accountId"
    and ${reader.kind === 'viewer' ? isManagedBy(reader) : sql`m."cohortId" = ${reader.id}::uuid`} ${joinShown}
  where ${isKataKnownTo(reader, sql`a.kata`)}) as shared`;

interface WorkColumns {
  /** Its attempt's id. */
  attempt: Prisma.Sql;
  /** When it was submitted. Without this, the question is about the whole attempt, drafts and all. */
  at?: Prisma.Sql | null;
  /** Whose rows the statement reads, if they are one person's. Then a viewer's own cost nothing. */
  owner?: string;
}

/** Whether the reader sees the content of this work. */
export function seesWork(reader: Reader, { attempt, at = null, owner }: WorkColumns): Prisma.Sql {
  if (reader.kind === 'viewer' && owner === reader.id) return sql`true`;
  const isShared = sql`exists (
    select from ${sharedAmong(reader, sql`"Attempt"`)} where "sharedId" = ${attempt} and ${isShown(at)})`;
  if (reader.kind === 'cohort' || owner !== undefined) return isShared;
  return sql`(${attempt} in (select id from "Attempt" where "accountId" = ${reader.id}::uuid) or ${isShared})`;
}

/** A query for the ids of the `owners`' attempts that fail `seesWork`. It costs less than asking about each. */
export function unseenAttempts(reader: Reader, owners: Prisma.Sql): Prisma.Sql {
  const attempts = sql`(select * from "Attempt" where "accountId" = any(${owners}))`;
  return sql`select id from ${attempts} as a ${reader.kind === 'viewer' ? sql`where "accountId" <> ${reader.id}::uuid` : Prisma.empty}
    except select "sharedId" from ${sharedAmong(reader, attempts)} where ${isShown(null)}`;
}

/** `seesWork` for the submission `s`. */
export const seesSubmission = (reader: Reader, owner?: string): Prisma.Sql =>
  seesWork(reader, { attempt: sql`s."attemptId"`, at: sql`s."createdAt"`, owner });

/** `seesWork` for one attempt, or for the work that was submitted in it `at` this time. */
export async function seesAttempt(viewer: Viewer, id: string, at: Date | null = null): Promise<boolean> {
  const work = { attempt: sql`${id}::uuid`, at: at && sql`${at}::timestamptz` };
  const [{ isSeen }] = await viewer.select<[{ isSeen: boolean }]>`select ${seesWork(viewer, work)} as "isSeen"`;
  return isSeen;
}

/** An explanation has no attempt, and an argument's later versions are no part of a sitting. */
const textAsAttempt = sql`(select w."attemptId" as id, w."accountId", w.kata,
  null::uuid as "examCohortId", null::text as assignment, null::int as sitting)`;

/** Whether the reader sees another person's text `w` without reviewing it. */
export const isTextShared = (reader: Reader): Prisma.Sql =>
  sql`exists (select from ${sharedAmong(reader, textAsAttempt)} where ${isShown(sql`w."createdAt"`)})`;
