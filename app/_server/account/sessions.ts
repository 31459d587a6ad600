/** Where an account is signed in: a row for each browser's session, so that people can see and end them. */
import { randomUUID } from 'node:crypto';
import Bowser from 'bowser';
import type { PrismaClient } from '../../../prisma/generated/client.ts';
import { now } from '../../../records/clock.ts';
import { sessionMaxAgeSeconds } from './session-token.ts';
import type { Session } from './session-token.ts';

/** "Firefox on Windows", from what the browser says of itself; empty where it says nothing that is known. */
export function browserName(userAgent: string | null | undefined): string {
  if (!userAgent) return '';
  const { browser, os } = Bowser.parse(userAgent.slice(0, 500));
  return [browser.name, os.name].filter(Boolean).join(' on ');
}

/** Begins a session and returns its id, which its cookies carry. */
export async function recordSession(
  database: PrismaClient,
  { accountId, version }: Pick<Session, 'accountId' | 'version'>,
  userAgent: string | null | undefined,
): Promise<string> {
  const [id, startedAt] = [randomUUID(), now()];
  await database.session.create({
    data: { id, accountId, version, browser: browserName(userAgent), startedAt, seenAt: startedAt },
  });
  return id;
}

/** Keeps that a session is in use, once a day. One that began before rows were kept gets its row now; an ended one stays ended. */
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
  /** The browser that asks. */
  current: boolean;
}

/** The account's sessions that still open something, this one first, then by when they were last used. */
export async function listOwnSessions(database: PrismaClient, own: Session): Promise<OwnSession[]> {
  const since = new Date(now().getTime() - sessionMaxAgeSeconds * 1000);
  const rows = await database.session.findMany({
    where: { accountId: own.accountId, version: own.version, endedAt: null, seenAt: { gte: since } },
    orderBy: { seenAt: 'desc' },
  });
  const sessions = rows.map(({ id, browser, startedAt, seenAt }) => ({
    ...{ id, browser, startedAt, seenAt: seenAt! },
    current: id === own.id,
  }));
  return sessions.toSorted((a, b) => Number(b.current) - Number(a.current));
}

/** Ends another session of the same account. Returns whether there was one. */
export async function endOwnSession(database: PrismaClient, accountId: string, id: string): Promise<boolean> {
  const { count } = await database.session.updateMany({
    where: { id, accountId, endedAt: null },
    data: { endedAt: now() },
  });
  return count > 0;
}
