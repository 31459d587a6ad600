/** How far a cohort's grades have got to its platforms. The caller must have checked that the actor manages it. */
import { byDate } from '#content/course/date-order.ts';
import { ms } from '#domain/bulk-sql.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { listUnresolved } from '#domain/platform/unlinked.ts';
import type { Score, ScoreState } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';

export type SentCourse = Record<ScoreState, number> & {
  id: string;
  title: string;
  platform: string;
  paused: boolean;
  problem: string | null;
  sendsZeros: boolean;
  /** When the platform will close it, if it has said. */
  endsMs: number | null;
  hasList: boolean;
  listProblem: string | null;
};

export const listSentCourses = (cohortId: string): Promise<SentCourse[]> => database().$select<SentCourse[]>`
  select course.id, course.title, platform.name as platform, course."dueAt" is null as paused, "sendsZeros",
    ${ms('"endsAt"')} as "endsMs", "membersUrl" is not null as "hasList", "membersProblem" as "listProblem",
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
  /** Null if the platform withholds it. */
  name: string | null;
  title: string;
  /** Whether the site has stopped trying. */
  isFinal: boolean;
};

/** The first 200 in each state, so that an unpublished column cannot hide an override. */
export const listUnsettled = (courseId: string): Promise<UnsettledScore[]> => database().$select<UnsettledScore[]>`
  select * from (
    select person.name, listed.title, points, "outOf", state::text, problem, shown, "dueAt" is null as "isFinal",
      row_number() over (partition by state order by person.name, listed.title)::int as place
    from "Score" join "PlatformColumn" listed on listed.id = "columnId"
    join "PlatformLearner" learner on learner.id = "learnerId"
    cross join lateral (select coalesce((select name from "Account" where id = learner."accountId"),
      (select name from "Invitation" where id = learner."invitationId")) as name) as person
    where listed."courseId" = ${courseId}::uuid and state <> 'sent') as ranked
  where place <= 200 order by state, place`;

/** The names of the learners, and the titles of the assignments, whose grades do not go out. */
export async function listLeftOut(cohortId: string): Promise<Record<'absent' | 'unlinked', string[]>> {
  const linked = { course: { cohortId } };
  const absent = await database().account.findMany({
    where: {
      removedAt: null,
      memberships: { some: { cohortId, role: 'learner', leftAt: null } },
      platformLearners: { none: linked },
      invitations: { none: { cohortId, isMatched: true } },
    },
    orderBy: { name: 'asc' },
  });
  const columns = (await database().platformColumn.findMany({ where: linked })).map(({ assignment }) => assignment);
  const { assignments } = await readCourse(database(), cohortId);
  return {
    absent: absent.map(({ name }) => name),
    unlinked: assignments
      .filter(({ id, points }) => points > 0 && !columns.includes(id))
      .toSorted(byDate)
      .map(({ title }) => title),
  };
}

export const countUnresolved = async (cohortId: string): Promise<number> =>
  (await listUnresolved(database(), cohortId)).length;

/** The names of the platforms that an archiving cohort should still send grades to. */
export async function listUnsent(cohortId: string): Promise<string[]> {
  const courses = await listSentCourses(cohortId);
  const holdsZeros = courses.length > 0 && (await countUnresolved(cohortId)) > 0;
  const behind = courses.filter(({ sendsZeros, waiting }) => holdsZeros || !sendsZeros || waiting > 0);
  return [...new Set(behind.map(({ platform }) => platform))];
}
