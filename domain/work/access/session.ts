/** SQL conditions on sessions, for statements that check one as they work. An exam binds a session, and a clock prolongs it. */
import { graceMs } from '#contract/attempt/attempt.ts';
import { passwordsAreOff, signOnSettings } from '#contract/installation/sign-on-settings.ts';
import { now } from '#domain/clock.ts';
import { Prisma } from '#prisma/generated/client.ts';

/** What a cookie claims. */
export interface SessionClaim {
  id: string;
  accountId: string;
  version: number;
}

/** The running exam of the row `"Account"`. The index `Attempt_running_exam_key` allows at most one, and finds it. */
const runningExam = Prisma.sql`from "Attempt" as exam
  where exam."accountId" = "Account".id and exam.sitting is not null and exam."endedAt" is null`;

/** Whether the row `"Account"` is sitting an exam. */
export const sitsExam = Prisma.sql`exists (select ${runningExam})`;

/** That exam's `attempt` and `kata`, and whether it `isHere` in this session. Null without one. */
export const seatColumn = (sessionId: string): Prisma.Sql => Prisma.sql`(
  select json_build_object('attempt', exam.id, 'kata', exam.kata, 'isHere', exam."sessionId" = ${sessionId}::uuid)
  ${runningExam})`;

/**
 * Whether the session is live, and its account's exam lets it in. During an exam it holds only for the exam's session,
 * and only if `isOfExam` does: a condition on the attempt's row, named `exam`.
 */
export const sessionHolds = (session: SessionClaim | SessionColumns, isOfExam = Prisma.sql`false`): Prisma.Sql =>
  Prisma.sql`exists (select from "Account" where ${ownsSession(session)} and not exists (
    select ${runningExam} and (exam."sessionId" = ${session.id}::uuid and (${isOfExam})) is not true))`;

/** For a statement that checks many sessions. */
type SessionColumns = Record<keyof SessionClaim, Prisma.Sql>;

export const ownsSession = ({ id, accountId, version }: SessionClaim | SessionColumns): Prisma.Sql => Prisma.sql`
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
