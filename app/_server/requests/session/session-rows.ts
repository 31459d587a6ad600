/** Stores one row per browser session, so that users can see where they are signed in and end sessions. */
import type { Database } from '#prisma/client.ts';
import { randomUUID } from 'node:crypto';
import Bowser from 'bowser';
import { now } from '#domain/clock.ts';
import { Prisma, type PrismaClient } from '#prisma/generated/client.ts';
import { sessionMaxAgeSeconds, type Session } from './session-token.ts';
import { sessionLasts } from '#domain/work/access/session.ts';

/** Turns a user agent into "Firefox on Windows". Returns an empty string if it recognises nothing. */
export function browserName(userAgent: string | null | undefined): string {
  if (!userAgent) return '';
  const { browser, os } = Bowser.parse(userAgent.slice(0, 500));
  return [browser.name, os.name].filter(Boolean).join(' on ');
}

/** Begins a session and returns its id, which its cookies carry. `endsBy` is its fixed end (`sessionLasts`). */
export async function recordSession(
  database: Database,
  { accountId, version }: Pick<Session, 'accountId' | 'version'>,
  userAgent: string | null | undefined,
  endsBy: Date | null = null,
): Promise<string> {
  const id = randomUUID();
  const startedAt = now();
  await database.$send(Prisma.sql`
    insert into "Session" (id, "accountId", version, browser, "startedAt", "seenAt", "endsBy")
    values (${id}, ${accountId}, ${version}, ${browserName(userAgent)}, ${startedAt}, ${startedAt}, ${endsBy})`);
  return id;
}

/**
 * Records that a session is in use, once a day. A session that predates the table gets its row now. An ended session
 * stays ended.
 */
export async function keepSeen(database: PrismaClient, session: Session, userAgent: string | null): Promise<void> {
  const { id, accountId, version } = session;
  const seen = { version, browser: browserName(userAgent), seenAt: now() };
  await database.session.upsert({ where: { id }, create: { id, accountId, ...seen }, update: seen });
}

export interface OwnSession {
  id: string;
  browser: string;
  startedAt: Date | null;
  seenAt: Date;
  /** Whether this is the requesting browser's session. */
  current: boolean;
}

/** Lists the account's live sessions: the current one first, then by last use. */
export async function listOwnSessions(database: PrismaClient, own: Session): Promise<OwnSession[]> {
  const since = new Date(now().getTime() - sessionMaxAgeSeconds * 1000);
  return database.$queryRaw<OwnSession[]>`
    select listed.id, browser, "startedAt", "seenAt", listed.id = ${own.id}::uuid as current
    from "Session" as listed join "Account" on "Account".id = listed."accountId"
    where "Account".id = ${own.accountId}::uuid and version = ${own.version}::int and "seenAt" >= ${since}::timestamptz
      and ${sessionLasts(Prisma.sql`listed.id`)}
    order by current desc, "seenAt" desc`;
}

/** Ends another session of the same account. Returns whether there was one. */
export async function endOwnSession(database: PrismaClient, accountId: string, id: string): Promise<boolean> {
  const { count } = await database.session.updateMany({
    where: { id, accountId, endedAt: null },
    data: { endedAt: now() },
  });
  return count > 0;
}
