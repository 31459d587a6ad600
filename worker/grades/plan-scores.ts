/** Brings a course's `Score` rows in line with its cohort's grades. It asks the platform nothing. */
import { hash } from 'node:crypto';
import type { Grade } from '#content/course/grade.ts';
import { runningScoreOf, scoreOf, scoreTurnsOf } from '#content/course/score.ts';
import { plainName } from '#contract/roster/compare.ts';
import { now } from '#domain/clock.ts';
import { listUnresolved, type Unresolved } from '#domain/platform/unlinked.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { readSource } from './graded-people.ts';
import type { Round } from './round.ts';

const isPresent = { OR: [{ accountId: null }, { account: { removedAt: null } }] };
const withNames = {
  account: { select: { name: true } },
  invitation: { select: { name: true, email: true, section: true, accountId: true } },
} as const;
type Learner = Prisma.PlatformLearnerGetPayload<{ include: typeof withNames }>;

/** Returns false if nothing has changed since the last time, and then computes no grade. */
export async function planScores(round: Round): Promise<boolean> {
  const { database, course } = round;
  const at = now();
  const { learners, columns, sendsZeros, cohort, ...last } = await database.platformCourse.findUniqueOrThrow({
    where: { id: course.id },
    include: {
      cohort: { select: { archivedAt: true } },
      learners: { where: isPresent, include: withNames, orderBy: { id: 'asc' } },
      columns: { select: { id: true, assignment: true }, orderBy: { id: 'asc' } },
    },
  });
  // An unlinked account that holds somebody's row of the roster earns their grades.
  const people = learners.map(({ accountId, invitation }) => ({
    accountId: accountId ?? invitation?.accountId ?? null,
    section: invitation?.section ?? null,
  }));
  const gradedAt = cohort.archivedAt ?? at;
  const source = await readSource(round, people, gradedAt, cohort.archivedAt !== null);
  const unresolved = await listUnresolved(database, course.cohortId);
  const inputs = hash('sha256', JSON.stringify([learners, unresolved, columns, sendsZeros, source.inputs]));
  if (inputs === last.gradedFrom && (last.regradeAt === null || at < last.regradeAt)) return false;

  const grades = await source.grade();
  const score = cohort.archivedAt || sendsZeros ? scoreOf : runningScoreOf;
  const mayBeOneOf = doubtAbout(unresolved);
  // As in the files, a learner or an assignment without a grade is left out, and the platform keeps what it has.
  const cells = learners.flatMap((learner, index) => {
    const own = grades[index] ?? [];
    const getsNoZeros = learner.droppedAt !== null || mayBeOneOf(learner, own);
    return columns.flatMap((column) => {
      const grade = own.find(({ assignment }) => assignment === column.assignment);
      if (grade === undefined || grade.hidden) return [];
      const given = score(grade, gradedAt.getTime());
      const points = given === 0 && grade.outOf === 0 ? null : given;
      const isHeld = points === 0 && getsNoZeros && grade.adjusted === 'no' && !grade.exam?.sitting;
      const workedAt = grade.submittedMs === null ? null : new Date(grade.submittedMs);
      return { columnId: column.id, learnerId: learner.id, points, outOf: grade.outOf, workedAt, isHeld };
    });
  });
  const turns = new Set(cohort.archivedAt ? [] : grades.flatMap((own) => own ?? []).flatMap(scoreTurnsOf));
  const nextMs = Math.min(...[...turns].filter((turnMs) => turnMs > at.getTime()));
  // A 0 that has already gone out is not taken back for being held.
  await database.$executeRaw`
    with cells as (
      select "columnId", "learnerId", cell."outOf", cell."workedAt", posted,
        case when not "isHeld" or (posted and score.points = 0) then cell.points end as points
      from jsonb_to_recordset(${JSON.stringify(cells)}::jsonb)
        as cell("columnId" uuid, "learnerId" uuid, points float8, "outOf" int, "workedAt" timestamptz, "isHeld" boolean)
      left join "Score" score using ("columnId", "learnerId")
    ), wanted as (
      select "columnId", "learnerId", points, "outOf", "workedAt" from cells where points is not null or posted
    ), dropped as (
      delete from "Score" where "columnId" in (select id from "PlatformColumn" where "courseId" = ${course.id}::uuid)
        and (not posted or state in ('waiting', 'refused'))
        and ("columnId", "learnerId") not in (select "columnId", "learnerId" from wanted)
    ), noted as (
      update "PlatformCourse" set "gradedFrom" = ${inputs},
        "regradeAt" = ${nextMs === Infinity ? null : new Date(nextMs)}::timestamptz where id = ${course.id}::uuid)
    insert into "Score" as score ("columnId", "learnerId", points, "outOf", "workedAt", "dueAt")
    select *, ${at}::timestamptz from wanted
    on conflict ("columnId", "learnerId") do update set points = excluded.points, "outOf" = excluded."outOf",
      "workedAt" = excluded."workedAt", state = 'waiting', tries = 0, "dueAt" = excluded."dueAt", problem = null,
      shown = null
    where score.points is distinct from excluded.points or (score.points > 0 and score."outOf" <> excluded."outOf")`;
  return true;
}

/** Anybody can type any name, so a person without points may own any of these accounts, and a namesake probably does. */
function doubtAbout(unresolved: readonly Unresolved[]): (learner: Learner, grades: readonly Grade[]) => boolean {
  const known = new Set(unresolved.flatMap(({ name, email }) => [plainName(name), email]));
  return ({ account, invitation }, grades) => {
    const isMatched = account === null && Boolean(invitation?.accountId);
    if (known.size === 0 || isMatched) return false;
    const names = [account, invitation].flatMap((one) => (one ? plainName(one.name) : []));
    return (
      grades.every(({ points }) => points === 0) || [...names, invitation?.email ?? ''].some((one) => known.has(one))
    );
  };
}
