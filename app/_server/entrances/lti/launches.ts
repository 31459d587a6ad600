/**
 * Keeps launches, each bound to one browser. Only the browser that began the login has its cookie, and only the one that
 * brought the token learns its id, so neither half helps somebody who had a victim do the other.
 */
import { hash, randomUUID } from 'node:crypto';
import { cookies } from 'next/headers';
import { minuteMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { launchLifeMs, sharesClients } from '#domain/platform/lti.ts';
import { PlatformProblem } from '#domain/platform/problem.ts';
import { isUuid } from '#domain/uuid.ts';
import type { Cohort, Launch as Row, Platform, PlatformCourse } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { sessionCookie } from '#server/requests/session/session-cookie.ts';
import { signOnCookieName } from '#server/requests/session/shared-computer.ts';
import type { Message } from './message.ts';

export type LinkedCourse = PlatformCourse & { cohort: Cohort };

export interface Launch extends Omit<Row, 'message'> {
  message: Message;
  platform: Platform;
  /** Null until an instructor links it. */
  course: LinkedCourse | null;
}

/** A launch that has signed nobody in yet would serve the next person at the computer. */
const unclaimedLifeMs = 15 * minuteMs;

export const staleLaunch = 'This page has expired, or began in another browser. Open the link in your course again.';

const nonceOf = (secret: string): string => hash('sha256', secret);

/** Each launch has its own cookie, so that tabs do not disturb each other. */
const cookieOf = (nonce: string): string => signOnCookieName(`launch-${nonce.slice(0, 8)}`);

async function setCookie(nonce: string, secret: string, lifeMs: number): Promise<void> {
  (await cookies()).set(cookieOf(nonce), secret, { ...sessionCookie().options, maxAge: lifeMs / 1000 });
}

/** Returns the nonce for a new login. */
export async function markBrowser(): Promise<string> {
  const secret = randomUUID();
  await setCookie(nonceOf(secret), secret, launchLifeMs);
  return nonceOf(secret);
}

export const unmarkBrowser = ({ nonce }: Launch): Promise<void> => setCookie(nonce, '', 0);

/** Returns its id. The row outlives the login's state, so a token works once. */
export async function keepLaunch(state: Pick<Row, 'platformId' | 'nonce'>, message: Message): Promise<string> {
  const data = { ...state, id: randomUUID(), message, createdAt: now() };
  const { count } = await database().launch.createMany({ data, skipDuplicates: true });
  if (count === 0) throw new PlatformProblem('launch', 'The token was already used.');
  await database().platform.update({ where: { id: state.platformId }, data: { launchedAt: now() } });
  return data.id;
}

type Closed = { platform: Platform | null; cause: string };

/** Null unless it is this browser's, and unexpired. */
export const thisLaunch = (id: string): Promise<Launch | null> =>
  openLaunch(id).then((found) => ('cause' in found ? null : found));

export async function openLaunch(id: string): Promise<Launch | Closed> {
  const row = isUuid(id) ? await database().launch.findUnique({ where: { id }, include: { platform: true } }) : null;
  if (!row || now().getTime() - row.createdAt.getTime() > (row.accountId ? launchLifeMs : unclaimedLifeMs))
    return { platform: row?.platform ?? null, cause: 'It has expired.' };
  if (nonceOf((await cookies()).get(cookieOf(row.nonce))?.value ?? '') !== row.nonce)
    return { platform: row.platform, cause: 'This browser has no cookie for it: it is over, or cookies are blocked.' };
  const message = row.message as Message;
  return { ...row, message, course: await findCourse(row.platform, message) };
}

/** Canvas gives a course another deployment whenever somebody installs the tool again. */
async function findCourse(
  platform: Platform,
  { course: { context }, deployment }: Message,
): Promise<LinkedCourse | null> {
  const courses = await database().platformCourse.findMany({
    where: { platformId: platform.id, context, ...(sharesClients(platform) && { deployment }) },
    include: { cohort: true },
    orderBy: { id: 'desc' },
  });
  return courses.find((one) => one.deployment === deployment) ?? courses[0] ?? null;
}

/** An older session may be one that somebody else left open. */
export const signedInSince = async ({ createdAt }: Launch, { sessionId }: Actor): Promise<boolean> =>
  (await database().session.count({ where: { id: sessionId, startedAt: { gte: createdAt } } })) > 0;
