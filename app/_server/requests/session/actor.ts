/** The signed-in user, as policies see them. Cohort roles are not stored here: policies read them from the cohort. */
import { graceMs } from '#contract/attempt/attempt.ts';
import { passwordsAreOff } from '#contract/installation/sign-on-settings.ts';
import { now } from '#domain/clock.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { signOnSettings } from '#server/settings.ts';
import type { Session } from './session-token.ts';

export type Actor = {
  id: string;
  name: string;
  email: string;
  operator: boolean;
  /** The optional languages on offer (`isOffered`). They come with the actor, to spare each page a query. */
  addedLanguages?: readonly string[];
  /** False if no cohort has a kata of its own, which spares each page a query too. */
  siteHasOwnKatas?: boolean;
  /** Likewise for incidents outside the catalogue. */
  siteHasOwnIncidents?: boolean;
  /** The session that made the request. A token has none. */
  sessionId?: string;
  /** Their running exam. Only code that asks for such an actor gets one (`DuringExam`). */
  seat?: Seat | null;
};

export interface Seat {
  attempt: string;
  kata: string;
  /** Whether the attempt belongs to the session that made the request. */
  isHere: boolean;
}

/** Whom a page, route or action serves while the account sits an exam: nobody, the exam's session, or any session. */
export type DuringExam = 'closed' | 'seated' | 'open';

export const passesExamGate = ({ seat }: Actor, during: DuringExam): boolean =>
  !seat || during === 'open' || (during === 'seated' && seat.isHere);

/** The sender of a form that needs no account. Rate limits count by their network address. */
export type Visitor = { address: string };

/**
 * Looks up a session's owner. Returns null if the session has ended, its version is outdated, the account was
 * removed, or their exam keeps them out.
 */
export async function actorOf(session: Session | null, during: DuringExam = 'closed'): Promise<Actor | null> {
  if (session === null) return null;
  const [actor] = await database().$select<Actor[]>`
    select id, name, email, operator, array(select language from "AddedLanguage") as "addedLanguages",
      exists (select from "OwnKata") as "siteHasOwnKatas", exists (select from "OwnIncident") as "siteHasOwnIncidents",
      ${session.id}::text as "sessionId", (
        select json_build_object('attempt', exam.id, 'kata', exam.kata,
          'isHere', exam."sessionId" = ${session.id}::uuid) ${runningExam}) as seat
    from "Account" where ${ownsSession(session)}`;
  return actor && passesExamGate(actor, during) ? actor : null;
}

/**
 * The id of a browser's session, if the account's exam runs in it. Signing in again, from a tab that was left open, must
 * keep that session, because a new one would wait for an instructor.
 */
export async function examSessionId(session: Session | null, accountId: string): Promise<string | undefined> {
  const actor = await actorOf(session, 'open');
  return actor?.id === accountId && actor.seat?.isHere ? actor.sessionId : undefined;
}

/** The running exam of the row `"Account"`. The index `Attempt_running_exam_key` allows at most one, and finds it. */
export const runningExam = Prisma.sql`from "Attempt" as exam
  where exam."accountId" = "Account".id and exam.sitting is not null and exam."endedAt" is null`;

/**
 * `actorOf` as an SQL condition, for a statement that checks the session and does its work in one. During an exam it
 * holds only for the exam's session, and only if `isOfExam` does: a condition on the attempt's row, named `exam`.
 */
export const sessionHolds = (session: Session | SessionColumns, isOfExam = Prisma.sql`false`): Prisma.Sql =>
  Prisma.sql`exists (select from "Account" where ${ownsSession(session)} and not exists (
    select ${runningExam} and (exam."sessionId" = ${session.id}::uuid and (${isOfExam})) is not true))`;

/** For a statement that checks many sessions. */
type SessionColumns = Record<'id' | 'accountId' | 'version', Prisma.Sql>;

export const ownsSession = ({ id, accountId, version }: Session | SessionColumns): Prisma.Sql => Prisma.sql`
  id = ${accountId}::uuid and "sessionVersion" = ${version}::int and "removedAt" is null and ${sessionLasts(id)}`;

/**
 * An SQL condition on the row `"Account"`: its session `id` was not signed out, and has not reached its end. Only a
 * timed attempt that was running at that end postpones it, or the session's own exam, so a chain of attempts cannot
 * keep a session alive.
 *
 * A sign-on session has that fixed end because a provider never tells us that it has disabled somebody.
 */
export function sessionLasts(id: string | Prisma.Sql): Prisma.Sql {
  const at = now();
  const row = Prisma.sql`select from "Session" where id = ${id}::uuid and "accountId" = "Account".id`;
  const lastsUntil = (end: Prisma.Sql) => Prisma.sql`not exists (${row} and (
    "endedAt" is not null or (${end} <= ${at}::timestamptz and not exists (
      select from "Attempt" as running
      where running."accountId" = "Session"."accountId"
        and (running."startedAt" <= ${end} or (running.sitting is not null and running."sessionId" = "Session".id))
        and (running."endedAt" is null or running."endedAt" > ${end})
        and running."deadlineAt" >= ${new Date(at.getTime() - graceMs)}::timestamptz))))`;
  if (!passwordsAreOff()) return lastsUntil(Prisma.sql`"endsBy"`);
  // A password session from before gets the same length. If it is too old to have a recorded start, it is over.
  const end = Prisma.sql`coalesce("endsBy", case when not "Account".operator
    then "Session"."startedAt" + make_interval(hours => ${signOnSettings()?.hours ?? 0}::int) end)`;
  return Prisma.sql`("Account".operator or exists (${row} and "startedAt" is not null)) and ${lastsUntil(end)}`;
}
