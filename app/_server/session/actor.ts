/** The signed-in user, as policies see them. Cohort roles are not stored here: policies read them from the cohort. */
import { Prisma, type PrismaClient } from '#prisma/generated/client.ts';
import { database as siteDatabase } from '../database.ts';
import { sessionLasts } from './session-end.ts';
import type { Session } from './session-token.ts';

export type Actor = {
  id: string;
  name: string;
  email: string;
  operator: boolean;
  /** The optional languages on offer (offered-languages.ts). They come with the actor, to spare each page a query. */
  addedLanguages?: readonly string[];
};

/** The sender of a form that needs no account (visitor.ts). */
export type Visitor = { address: string };

/**
 * Looks up a session's owner. Returns null if the session has ended, its version is outdated, or the account was
 * removed.
 */
export async function actorOfSession(database: PrismaClient, session: Session): Promise<Actor | null> {
  const [actor] = await database.$queryRaw<Actor[]>`
    select id, name, email, operator, array(select language from "AddedLanguage") as "addedLanguages"
    from "Account" where ${ownsSession(session)}`;
  return actor ?? null;
}

/** The owner of a request's session, as the database has it now. Null if nobody is signed in. */
export const actorOf = async (session: Session | null): Promise<Actor | null> =>
  session && actorOfSession(siteDatabase(), session);

/** `actorOfSession` as an SQL condition, for a statement that checks the session and does its work in one. */
export const sessionHolds = (session: Session | SessionColumns): Prisma.Sql =>
  Prisma.sql`exists (select from "Account" where ${ownsSession(session)})`;

/** For a statement that checks many sessions. */
type SessionColumns = Record<'id' | 'accountId' | 'version', Prisma.Sql>;

const ownsSession = ({ id, accountId, version }: Session | SessionColumns): Prisma.Sql => Prisma.sql`
  id = ${accountId}::uuid and "sessionVersion" = ${version}::int and "removedAt" is null and ${sessionLasts(id)}`;
