/**
 * Keeps the code that an attempt's end may fall back on, but that its timeline does not hold: the latest saves that
 * were merged away, and the last run. Only an attempt with a clock has such spare drafts.
 */
import { graceMs } from '#contract/attempt/attempt.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { encodeText } from '#contract/text/codec.ts';
import { Prisma } from '#prisma/generated/client.ts';

/** Each language has a ring of this many slots: about five minutes of typing. */
export const spareSavesMax = 60;
export const lastRunSlot = -1;

/** `texts` selects the table's columns in the order below. A text that could never be submitted displaces none. */
const keeping = (texts: Prisma.Sql): Prisma.Sql => Prisma.sql`
  insert into "SpareDraft" as spare ("attemptId", language, slot, revision, source, "savedAt")
  select * from (${texts}) as given(attempt, language, slot, revision, source, at)
  where language is not null and octet_length(source) <= ${sourceLimitBytes}::int
    and at <= (select "deadlineAt" from "Attempt" where id = attempt) + ${graceMs}::int * interval '1 ms'
  on conflict ("attemptId", language, slot) do update
  set revision = excluded.revision, source = excluded.source, "savedAt" = excluded."savedAt"
  where spare."savedAt" <= excluded."savedAt"`;

/** A statement that keeps drafts before they are replaced. `replaced` selects each one's attempt and revision. */
export const keepingReplaced = (replaced: Prisma.Sql): Prisma.Sql =>
  keeping(Prisma.sql`
    select draft.* from (${replaced}) as replaced(attempt, number), lateral (
      select "attemptId", language, revision % ${spareSavesMax}::int, revision, source, "savedAt" from "Draft"
      where "attemptId" = attempt and revision = number limit 1) as draft`);

type RunCode = { language: string; source: string; createdAt: Date };

/** A statement that keeps the code of a run. The query `attempt` selects the `id` of its attempt. */
export const keepingRun = (attempt: Prisma.Sql, { language, source, createdAt }: RunCode): Prisma.Sql =>
  keeping(Prisma.sql`
    select id, ${language}::text, ${lastRunSlot}::int, null::int, ${encodeText(source)}::bytea, ${createdAt}::timestamptz
    from (${attempt}) as own`);

/** A run on the server locks the attempt before it writes the same row, so the other order would deadlock. */
export const keepingBrowserRun = (id: string, run: RunCode): Prisma.Sql =>
  keepingRun(
    Prisma.sql`select id from "Attempt" where id = ${id}::uuid and ("end" is null or "end" = 'expired') for update`,
    run,
  );

/** A day after its end, no attempt can be reopened. Only a verdict that is still to come can need its spare drafts. */
export async function sweepSpareDrafts(database: Prisma.TransactionClient): Promise<void> {
  await database.$executeRaw`
    delete from "SpareDraft" using "Attempt" as attempt
    where attempt.id = "attemptId" and "endedAt" < now() - interval '1 day' and not exists (
      select from "Submission" where "attemptId" = attempt.id and (
        state <> 'done' or outcome = 'internal-error' or "rejudgeAt" is not null))`;
}
