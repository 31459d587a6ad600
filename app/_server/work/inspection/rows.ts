/** The site's statements on a learner's `Inspection` row. worker/inspections.ts has the worker's. */
import { jobChannel } from '#contract/job/queue.ts';
import { inspectionWaits } from '#contract/language/inspecting.ts';
import type { Language } from '#contract/language/languages.ts';
import { encodeText } from '#contract/text/codec.ts';
import { sessionHolds } from '#domain/work/access/session.ts';
import { worksFromMemory } from '#domain/work/attempt/own-attempts.ts';
import { lackedByAll } from '#domain/work/queue/turns.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Session } from '#server/requests/session/session-token.ts';

export interface Asked {
  id: string;
  session: Session;
  kata: string;
  language: Language;
  source: string;
}

interface Queued {
  /** False if the session has ended, or an exam keeps it from this kata. */
  allowed: boolean;
  /** Whether a running worker has the language. */
  served: boolean;
  /** False if the learner's row is in use, or they must rest. */
  written: boolean;
  /** What is left of their rest. */
  restMs: number | null;
}

/** Checks the session and writes the row in one statement. A worker may take the row for `lineMs`. */
export async function queueInspection({ id, session, kata, language, source }: Asked, lineMs: number): Promise<Queued> {
  const { accountId } = session;
  const [queued] = await database().$queryRaw<Queued[]>`
    with facts as (
      select ${sessionHolds(session, Prisma.sql`exam.kata = ${kata}`)} as allowed,
        ${language}::text <> all(${Prisma.raw(lackedByAll)}) as served,
        ${worksFromMemory(accountId, kata)} as "fromMemory"
    ), written as (
      insert into "Inspection" as own ("accountId", id, kata, language, "fromMemory", source, "busyUntil")
      select ${accountId}::uuid, ${id}::uuid, ${kata}::text, ${language}::text, "fromMemory",
        ${encodeText(source)}::bytea, now() + ${lineMs}::int * interval '1 ms'
      from facts where allowed and served
      on conflict ("accountId") do update set id = excluded.id, kata = excluded.kata, language = excluded.language,
        "fromMemory" = excluded."fromMemory", source = excluded.source, "busyUntil" = excluded."busyUntil",
        state = 'queued', answer = null
      where own."busyUntil" <= now()
      returning pg_notify(${jobChannel}, ${inspectionWaits})::text
    )
    select allowed, served, exists (select from written) as written,
      (select (extract(epoch from "busyUntil" - now()) * 1000)::int from "Inspection"
        where "accountId" = ${accountId}::uuid and state = 'done') as "restMs"
    from facts`;
  return queued!;
}

/** Takes the answer out of the row. Undefined until it is there; null if the worker failed. */
export async function collectAnswer({ id, session: { accountId } }: Asked): Promise<string | null | undefined> {
  const [row] = await database().$queryRaw<{ answer: string | null }[]>`
    with was as (
      select answer from "Inspection" where "accountId" = ${accountId}::uuid and id = ${id}::uuid and state = 'done' for update)
    update "Inspection" set answer = null from was where "accountId" = ${accountId}::uuid returning was.answer`;
  return row?.answer;
}

/** Deletes the row unless a worker has taken it. Returns whether an answer may still come. */
export async function leaveLine({ id, session: { accountId } }: Asked): Promise<boolean> {
  await database().inspection.deleteMany({ where: { accountId, id, state: 'queued' } });
  return (await database().inspection.count({ where: { accountId, id } })) > 0;
}
