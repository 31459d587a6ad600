/** Brings a course's `Score` rows in line with its cohort's grades. It asks the platform nothing. */
import { hash } from 'node:crypto';
import type { Grade } from '#content/course/grade.ts';
import { runningScoreOf, scoreOf, scoreTurnsOf } from '#content/course/score.ts';
import { now } from '#domain/clock.ts';
import { listUnresolved } from '#domain/platform/unlinked.ts';
import { readSource } from './graded-people.ts';
import type { Round } from './round.ts';

const isPresent = { OR: [{ accountId: null }, { account: { removedAt: null } }] };
const entry = { select: { section: true, followsPlatform: true, accountId: true, isMatched: true } } as const;

/** Returns false if nothing has changed since the last time, and then computes no grade. */
export async function planScores(round: Round): Promise<boolean> {
  const { database, course } = round;
  const { cohortId } = course;
  const at = now();
  const { learners, columns, sendsZeros, cohort, ...last } = await database.platformCourse.findUniqueOrThrow({
    where: { id: course.id },
    include: {
      cohort: {
        select: {
          archivedAt: true,
          otherWindows: { where: { section: { not: null } }, select: { section: true }, orderBy: { id: 'asc' } },
        },
      },
      learners: {
        where: isPresent,
        include: { invitation: entry, account: { select: { invitations: { where: { cohortId }, ...entry } } } },
        orderBy: { id: 'asc' },
      },
      columns: { select: { id: true, assignment: true }, orderBy: { id: 'asc' } },
    },
  });
  const people = learners.map(({ accountId, invitation }) => ({
    accountId: accountId ?? (invitation?.isMatched ? invitation.accountId : null),
    section: invitation?.section ?? null,
  }));
  const sections = cohort.otherWindows.map(({ section }) => ({ accountId: null, section }));
  const gradedAt = cohort.archivedAt ?? at;
  const source = await readSource(round, [...people, ...sections], gradedAt, cohort.archivedAt !== null);
  // Anybody can type any name, so an unlinked account may hold anybody's work.
  const isInDoubt = (await listUnresolved(database, cohortId)).length > 0;
  const inputs = hash('sha256', JSON.stringify([learners, isInDoubt, columns, sendsZeros, source.inputs]));
  if (inputs === last.gradedFrom && (last.regradeAt === null || at < last.regradeAt)) return false;

  const grades = await source.grade();
  const score = (grade: Grade) =>
    (cohort.archivedAt || sendsZeros ? scoreOf : runningScoreOf)(grade, gradedAt.getTime());
  const sectionsGrades = grades.slice(people.length).flatMap((own) => own ?? []);
  const stillOpen = new Set(
    sectionsGrades.filter((grade) => score(grade) === null).map(({ assignment }) => assignment),
  );
  // As in the files, a learner or an assignment without a grade is left out, and the platform keeps what it has.
  const cells = learners.flatMap((learner, index) => {
    const own = grades[index] ?? [];
    const { account, invitation, droppedAt } = learner;
    const getsNoZeros = droppedAt !== null || (isInDoubt && !invitation?.isMatched);
    // Until we know their section, their 0 waits for every section's time.
    const isPlaced = (account?.invitations ?? [invitation]).some((row) => row && (row.section || !row.followsPlatform));
    return columns.flatMap((column) => {
      const grade = own.find(({ assignment }) => assignment === column.assignment);
      if (grade === undefined || grade.hidden) return [];
      const given = score(grade);
      const points = given === 0 && grade.outOf === 0 ? null : given;
      const isMissing = points === 0 && grade.adjusted === 'no' && !grade.exam?.sitting;
      const isHeld = isMissing && (getsNoZeros || (!isPlaced && stillOpen.has(grade.assignment)));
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
