/** Whether a cohort's platform is its only way in. Its join code and roster links then admit nobody. */
import { Prisma, type PrismaClient } from '#prisma/generated/client.ts';

/** The name of that platform for the cohort `c`, or null. */
export const onlyWayIn = Prisma.sql`(
  select platform.name from "PlatformCourse" course join "Platform" platform on platform.id = "platformId"
  where course."cohortId" = c.id and not c."keepsWaysIn" order by course.id limit 1)`;

export async function readOnlyWayIn(
  database: Pick<PrismaClient, '$queryRaw'>,
  cohortId: string,
): Promise<string | null> {
  const [row] = await database.$queryRaw<{ name: string | null }[]>`
    select ${onlyWayIn} as name from "Cohort" c where id = ${cohortId}::uuid`;
  return row?.name ?? null;
}

export const comeFrom = (platform: string): string =>
  `This cohort takes its learners from ${platform}. Open a link in your course there.`;
