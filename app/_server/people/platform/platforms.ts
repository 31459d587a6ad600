/** Reads platforms, and says how each is doing. Checks no policy. */
import { dayMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import type { Platform } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';

export interface ListedPlatform extends Platform {
  state: 'invited' | 'expired' | 'registered' | 'launched' | 'failing';
  courses: number;
  /** Why it takes no grades at all. One course's problem is for its instructors. */
  problem: string | null;
}

const invitationLifeMs = 14 * dayMs;

/** Whether the address for its administrator still works. */
export const isInvited = ({ clientId, createdAt }: Platform): boolean =>
  clientId === null && now().getTime() < createdAt.getTime() + invitationLifeMs;

function stateOf(platform: Platform, problem: string | null): ListedPlatform['state'] {
  if (platform.clientId === null) return isInvited(platform) ? 'invited' : 'expired';
  if (problem !== null) return 'failing';
  return platform.launchedAt ? 'launched' : 'registered';
}

export async function listPlatforms(): Promise<ListedPlatform[]> {
  const platforms = await database().platform.findMany({
    include: { courses: { where: { cohort: { archivedAt: null } }, select: { problem: true } } },
    orderBy: { id: 'asc' },
  });
  return platforms.map(({ courses, ...platform }) => {
    const ofAll = courses.every(({ problem }) => problem !== null) ? courses[0]?.problem : null;
    const problem = platform.tokenProblem ?? ofAll ?? null;
    return { ...platform, state: stateOf(platform, problem), courses: courses.length, problem };
  });
}

/** The names of the platforms from which people have come. */
export async function listUsedPlatforms(): Promise<string[]> {
  const rows = await database().$select<{ name: string }[]>`
    select name from "Platform" where "launchedAt" is not null order by id`;
  return rows.map(({ name }) => name);
}

/** A login names its platform by these two alone. */
export const isRegisteredTwice = async (id: string, issuer: string, clientId: string): Promise<boolean> =>
  (await database().platform.count({ where: { id: { not: id }, issuer, clientId } })) > 0;

export const registeredTwice = 'Another platform here already has this issuer and client ID.';
