/**
 * Has a worker inspect a source, and waits for the answer. These are the site's statements on a learner's `Inspection`
 * row, and worker/inspections.ts has the worker's.
 */
import { jobChannel } from '#contract/job/queue.ts';
import { inspectionWaits, type InspectionReply, type Postponement } from '#contract/language/inspecting.ts';
import { inspectionSchema } from '#contract/language/inspection.ts';
import type { Language } from '#contract/language/languages.ts';
import { encodeText } from '#contract/text/codec.ts';
import { sessionHolds } from '#domain/work/access/session.ts';
import { worksFromMemory } from '#domain/work/attempt/own-attempts.ts';
import { lackedByAll } from '#domain/work/queue/turns.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { signedOut } from '#server/refusal.ts';
import { siteNews } from '#server/requests/event-stream/news.ts';
import { callerOf, isActor } from '#server/requests/session/caller.ts';
import type { Session } from '#server/requests/session/session-token.ts';

export interface Timeouts {
  /** How long a source waits for a worker. By then the learner has typed on, so a longer line would serve nobody. */
  lineMs: number;
  /** How long a worker may then take. */
  workMs: number;
}

export interface Outcome {
  reply: InspectionReply;
  /** Set if the learner has had their share, and must wait this long. */
  retryInMs?: number;
}

const postponed = (reason: Postponement): Outcome => ({ reply: { kind: 'postponed', reason } });
export const notYet = (retryInMs: number): Outcome => ({ ...postponed('busy'), retryInMs });

export async function inspect(asked: Asked, { lineMs, workMs }: Timeouts): Promise<Outcome> {
  const bell = bellFor(asked.id);
  try {
    const { allowed, served, written, restMs } = await queueInspection(asked, lineMs);
    if (!allowed) {
      const caller = await callerOf(asked.session);
      // If the exam has ended in between, the editor asks again.
      return isActor(caller) ? postponed('busy') : { reply: caller ?? signedOut };
    }
    if (!served) return postponed('no-worker');
    if (!written) return notYet(restMs ?? 0);
    const answerWithin = async (ms: number) => {
      const timeUp = AbortSignal.timeout(ms);
      let answer: string | null | undefined;
      do {
        await bell.rungOr(timeUp);
        answer = await collectAnswer(asked);
      } while (answer === undefined && !timeUp.aborted);
      return answer;
    };
    let answer = await answerWithin(lineMs);
    if (answer === undefined && !(await leaveLine(asked))) return postponed('busy');
    if (answer === undefined) answer = await answerWithin(workMs);
    if (typeof answer !== 'string') return postponed('failed');
    const inspection = inspectionSchema.parse(JSON.parse(answer));
    return { reply: { kind: 'inspected', ...inspection } };
  } finally {
    bell.stop();
  }
}

/** Rings at news of this inspection, and if news may have been missed. It remembers a ring that nobody awaited. */
function bellFor(id: string) {
  let next = Promise.withResolvers<void>();
  const ring = () => next.resolve();
  return {
    // Every listener hears announcements.
    stop: siteNews().subscribe((news) => void ((news === null || news.id === id) && ring()), id),
    async rungOr(timeUp: AbortSignal): Promise<void> {
      timeUp.addEventListener('abort', ring);
      await next.promise;
      next = Promise.withResolvers();
      timeUp.removeEventListener('abort', ring);
    },
  };
}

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
async function queueInspection({ id, session, kata, language, source }: Asked, lineMs: number): Promise<Queued> {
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
async function collectAnswer({ id, session: { accountId } }: Asked): Promise<string | null | undefined> {
  const [row] = await database().$queryRaw<{ answer: string | null }[]>`
    with was as (
      select answer from "Inspection" where "accountId" = ${accountId}::uuid and id = ${id}::uuid and state = 'done' for update)
    update "Inspection" set answer = null from was where "accountId" = ${accountId}::uuid returning was.answer`;
  return row?.answer;
}

/** Deletes the row unless a worker has taken it. Returns whether an answer may still come. */
async function leaveLine({ id, session: { accountId } }: Asked): Promise<boolean> {
  await database().inspection.deleteMany({ where: { accountId, id, state: 'queued' } });
  return (await database().inspection.count({ where: { accountId, id } })) > 0;
}
