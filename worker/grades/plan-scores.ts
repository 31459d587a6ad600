/** Brings a course's `Score` rows in line with its cohort's grades. It asks the platform nothing. */
import { hash } from 'node:crypto';
import { gradesOf, type Grade } from '#content/course/grade.ts';
import { runningScoreOf, scoreOf, scoreTurnsOf } from '#content/course/score.ts';
import { now } from '#domain/clock.ts';
import { offRoster } from '#domain/cohort/off-roster.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { readFinalGrades } from '#domain/grade/final-grades.ts';
import { readEnrolments } from '#domain/work/access/enrolments.ts';
import { cohortReader } from '#domain/work/access/reader.ts';
import { readWork } from '#domain/work/standing/graded-work.ts';
import { readVersions } from '#domain/work/standing/versions.ts';
import type { Round } from './round.ts';

interface Source {
  /** All that the grades depend on, apart from the time. It is cheap to read. */
  inputs: unknown;
  /** The grades by account id, from exactly those inputs. */
  grade(): Promise<Map<string, readonly Grade[]>>;
  score(grade: Grade): number | null;
}

/** Returns false if nothing has changed since the last time, and then computes no grade. */
export async function planScores(round: Round): Promise<boolean> {
  const { database, course } = round;
  const at = now();
  const { learners, columns, gradedFrom, regradeAt, cohort } = await database.platformCourse.findUniqueOrThrow({
    where: { id: course.id },
    include: {
      cohort: { select: { archivedAt: true } },
      learners: { where: { account: { removedAt: null } }, orderBy: { id: 'asc' } },
      columns: { select: { id: true, assignment: true }, orderBy: { id: 'asc' } },
    },
  });
  const ids = learners.map(({ accountId }) => accountId);
  const source = cohort.archivedAt ? finalSource(round, ids, cohort.archivedAt) : await runningSource(round, ids, at);
  const strangers = await database.account.findMany({ where: offRoster(course.cohortId), select: { id: true } });
  const unlisted = strangers.map(({ id }) => id).toSorted();
  const inputs = hash('sha256', JSON.stringify([learners, unlisted, columns, source.inputs]));
  if (inputs === gradedFrom && (regradeAt === null || at < regradeAt)) return false;

  const grades = await source.grade();
  // As in the files, a learner or an assignment without a grade is left out, and the platform keeps what it has.
  const cells = learners.flatMap((learner) =>
    columns.flatMap((column) => {
      const grade = grades.get(learner.accountId)?.find(({ assignment }) => assignment === column.assignment);
      if (grade === undefined || grade.hidden) return [];
      const score = source.score(grade);
      // The files leave out somebody off the roster. Their section may have later dates, so missing work is no 0 yet.
      const isUnsure = unlisted.includes(learner.accountId) && grade.adjusted === 'no' && !grade.exam?.sitting;
      const points = score === 0 && (grade.outOf === 0 || isUnsure) ? null : score;
      return { columnId: column.id, learnerId: learner.id, points, outOf: grade.outOf };
    }),
  );
  const turns = new Set([...grades.values()].flat().flatMap(scoreTurnsOf));
  const nextMs = Math.min(...[...turns].filter((turnMs) => turnMs > at.getTime()));
  await database.$executeRaw`
    with wanted as (
      select "columnId", "learnerId", cell.points, cell."outOf" from jsonb_to_recordset(${JSON.stringify(cells)}::jsonb)
        as cell("columnId" uuid, "learnerId" uuid, points float8, "outOf" int)
      left join "Score" using ("columnId", "learnerId") where cell.points is not null or posted
    ), dropped as (
      delete from "Score" where "columnId" in (select id from "PlatformColumn" where "courseId" = ${course.id}::uuid)
        and (not posted or state in ('waiting', 'refused'))
        and ("columnId", "learnerId") not in (select "columnId", "learnerId" from wanted)
    ), noted as (
      update "PlatformCourse" set "gradedFrom" = ${inputs},
        "regradeAt" = ${nextMs === Infinity ? null : new Date(nextMs)}::timestamptz where id = ${course.id}::uuid)
    insert into "Score" as score ("columnId", "learnerId", points, "outOf", "dueAt")
    select *, ${at}::timestamptz from wanted
    on conflict ("columnId", "learnerId") do update set points = excluded.points, "outOf" = excluded."outOf",
      state = 'waiting', tries = 0, "dueAt" = excluded."dueAt", problem = null, shown = null
    where score.points is distinct from excluded.points or (score.points > 0 and score."outOf" <> excluded."outOf")`;
  return true;
}

/** It reads the enrolments before the work, for the reason that `readGradesUnder` gives. */
async function runningSource({ database, course: { cohortId } }: Round, ids: string[], at: Date): Promise<Source> {
  const course = await readCourse(database, cohortId);
  const cohort = cohortReader(database, cohortId);
  const enrolments = await readEnrolments(cohort, course.zone, ids);
  const versions = await readVersions(cohort, ids);
  return {
    inputs: [course, ids.map((id) => [enrolments.get(id), versions.byLearner.get(id)])],
    async grade() {
      const work = await readWork(versions, [{ course, enrolments }]);
      // A learner may have left between the two reads.
      const graded = [...enrolments].filter(([id]) => work.has(id));
      return new Map(graded.map(([id, one]) => [id, gradesOf(work.get(id)!, course, one, at.getTime())]));
    },
    score: (grade) => runningScoreOf(grade, at.getTime()),
  };
}

const finalSource = ({ database, course }: Round, ids: string[], archivedAt: Date): Source => ({
  inputs: archivedAt,
  async grade() {
    const final = await readFinalGrades(cohortReader(database, course.cohortId), ids);
    return new Map([...(final?.learners ?? [])].map(([id, { grades }]) => [id, grades]));
  },
  score: (grade) => scoreOf(grade, archivedAt.getTime()),
});
