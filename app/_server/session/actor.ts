/** The signed-in user, as policies see them. Cohort roles are not stored here: policies read them from the cohort. */
import { graceMs } from '#contract/attempt/attempt.ts';
import { passwordsAreOff } from '#contract/installation/sign-on-settings.ts';
import { now } from '#domain/clock.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '../database.ts';
import { signOnSettings } from '../settings.ts';
import type { Session } from './session-token.ts';

export type Actor = {
  id: string;
  name: string;
  email: string;
  operator: boolean;
  /** The optional languages on offer (`isOffered`). They come with the actor, to spare each page a query. */
  addedLanguages?: readonly string[];
};

/** The sender of a form that needs no account. Rate limits count by their network address. */
export type Visitor = { address: string };

/**
 * Looks up a session's owner. Returns null if the session has ended, its version is outdated, or the account was
 * removed.
 */
export async function actorOf(session: Session | null): Promise<Actor | null> {
  if (session === null) return null;
  const [actor] = await database().$queryRaw<Actor[]>`
    select id, name, email, operator, array(select language from "AddedLanguage") as "addedLanguages"
    from "Account" where ${ownsSession(session)}`;
  return actor ?? null;
}

/** `actorOf` as an SQL condition, for a statement that checks the session and does its work in one. */
export const sessionHolds = (session: Session | SessionColumns): Prisma.Sql =>
  Prisma.sql`exists (select from "Account" where ${ownsSession(session)})`;

/** For a statement that checks many sessions. */
type SessionColumns = Record<'id' | 'accountId' | 'version', Prisma.Sql>;

const ownsSession = ({ id, accountId, version }: Session | SessionColumns): Prisma.Sql => Prisma.sql`
  id = ${accountId}::uuid and "sessionVersion" = ${version}::int and "removedAt" is null and ${sessionLasts(id)}`;

/**
 * An SQL condition on the row `"Account"`: its session `id` was not signed out, and has not reached its end. Only a
 * timed attempt that was running at that end postpones it, so a chain of attempts cannot keep a session alive.
 *
 * A sign-on session has that fixed end because a provider never tells us that it has disabled somebody.
 */
export function sessionLasts(id: string | Prisma.Sql): Prisma.Sql {
  const at = now();
  const row = Prisma.sql`select from "Session" where id = ${id}::uuid and "accountId" = "Account".id`;
  const lastsUntil = (end: Prisma.Sql) => Prisma.sql`not exists (${row} and (
    "endedAt" is not null or (${end} <= ${at}::timestamptz and not exists (
      select from "Attempt" as running
      where running."accountId" = "Session"."accountId" and running."startedAt" <= ${end}
        and (running."endedAt" is null or running."endedAt" > ${end})
        and running."deadlineAt" >= ${new Date(at.getTime() - graceMs)}::timestamptz))))`;
  if (!passwordsAreOff()) return lastsUntil(Prisma.sql`"endsBy"`);
  // A password session from before gets the same length. If it is too old to have a recorded start, it is over.
  const end = Prisma.sql`coalesce("endsBy", case when not "Account".operator
    then "Session"."startedAt" + make_interval(hours => ${signOnSettings()?.hours ?? 0}::int) end)`;
  return Prisma.sql`("Account".operator or exists (${row} and "startedAt" is not null)) and ${lastsUntil(end)}`;
}
