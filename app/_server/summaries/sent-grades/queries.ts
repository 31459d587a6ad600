/** How far a cohort's grades have got to its platforms. The caller must have checked that the actor manages it. */
import { byDate } from '#content/course/date-order.ts';
import { now } from '#domain/clock.ts';
import { offRoster } from '#domain/cohort/off-roster.ts';
import { readCourse } from '#domain/course/read-course.ts';
import type { Prisma, Score, ScoreState } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';

export type SentCourse = Record<ScoreState, number> & {
  id: string;
  title: string;
  platform: string;
  paused: boolean;
  problem: string | null;
};

export const listSentCourses = (cohortId: string): Promise<SentCourse[]> => database().$select<SentCourse[]>`
  select course.id, course.title, platform.name as platform, course."dueAt" is null as paused,
    coalesce(course.problem, case
      when "columnsUrl" is null then 'The platform offers no grade service. Its administrator must allow one.'
      when course."dueAt" < ${now()}::timestamptz - interval '5 minutes'
        and "cohortId" in (select id from "Cohort" where "closedAt" is null)
        then 'The grade worker isn’t running. Tell the operator.' end) as problem,
    count(*) filter (where state = 'sent' and points is not null)::int as sent,
    count(*) filter (where state = 'waiting')::int as waiting,
    count(*) filter (where state = 'refused')::int as refused,
    count(*) filter (where state = 'overridden')::int as overridden
  from "PlatformCourse" course join "Platform" platform on platform.id = "platformId"
  left join "PlatformColumn" listed on "courseId" = course.id left join "Score" on "columnId" = listed.id
  where "cohortId" = ${cohortId}::uuid group by course.id, platform.id order by course.id`;

export type UnsettledScore = Pick<Score, 'points' | 'outOf' | 'state' | 'problem' | 'shown'> & {
  name: string;
  title: string;
};

/** The first 200 in each state, so that an unpublished column cannot hide an override. */
export const listUnsettled = (courseId: string): Promise<UnsettledScore[]> => database().$select<UnsettledScore[]>`
  select * from (
    select name, listed.title, points, "outOf", state::text, problem, shown,
      row_number() over (partition by state order by name, listed.title)::int as place
    from "Score" join "PlatformColumn" listed on listed.id = "columnId"
    join "PlatformLearner" learner on learner.id = "learnerId" join "Account" on "Account".id = "accountId"
    where listed."courseId" = ${courseId}::uuid and state <> 'sent') as ranked
  where place <= 200 order by state, place`;

/** The names of the learners, and the titles of the assignments, whose grades do not go out. */
export async function listLeftOut(cohortId: string): Promise<Record<'absent' | 'unlisted' | 'unlinked', string[]>> {
  const linked = { course: { cohortId } };
  async function namesOf(those: Prisma.AccountWhereInput): Promise<string[]> {
    const memberships = { some: { cohortId, role: 'learner', leftAt: null } } as const;
    const where = { removedAt: null, memberships, AND: those };
    return (await database().account.findMany({ where, orderBy: { name: 'asc' } })).map(({ name }) => name);
  }
  const columns = (await database().platformColumn.findMany({ where: linked })).map(({ assignment }) => assignment);
  const { assignments } = await readCourse(database(), cohortId);
  return {
    absent: await namesOf({ platformLearners: { none: linked } }),
    unlisted: await namesOf(offRoster(cohortId)),
    unlinked: assignments
      .filter(({ id, points }) => points > 0 && !columns.includes(id))
      .toSorted(byDate)
      .map(({ title }) => title),
  };
}
