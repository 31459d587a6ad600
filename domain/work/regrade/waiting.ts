/** The new verdicts that wait in `Regrade` to be applied, and what they would do to points. It reads no trace. */
import type { Course } from '#content/course/course.ts';
import type { Enrolment } from '#content/course/enrolment.ts';
import { gradesOf, type Grade } from '#content/course/grade.ts';
import { earnedStages } from '#content/course/shares.ts';
import type { SubmissionItem, WorkItem } from '#content/standing/work.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import { ms, uuids } from '#domain/bulk-sql.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { readEnrolments } from '../access/enrolments.ts';
import { cohortReader, type Unrestricted } from '../access/reader.ts';
import { readWork } from '../standing/graded-work.ts';
import {
  attemptItem,
  attemptItemColumns,
  submissionItem,
  type AttemptRow,
  type SubmissionRow,
} from '../standing/items.ts';
import { readVersions } from '../standing/versions.ts';
import { regradeGain, type Gain, type Result } from './gain.ts';

export interface Waiting {
  accountId: string;
  gain: Gain;
  /** The stored verdict's kind. */
  was: Result['kind'];
  /**
   * Whether its attempt will count as submitted. The learner gave that up because we said that it had not passed. If
   * another of its submissions had passed, they knew what they gave up.
   */
  keepsAttempt: boolean;
  /** As grades will see it afterwards. */
  submission: SubmissionItem;
}

type Row = AttemptRow &
  Omit<SubmissionRow, 'outcome'> & { accountId: string; stored: Result; today: Result; isMisled: boolean };

/** Selects a verdict as a `Result`. `column` is SQL, never input. */
export const resultIn = (column: string): Prisma.Sql =>
  Prisma.raw(`(select to_jsonb(v) from jsonb_to_record(${column}) as v(kind text, part text, stages jsonb))`);

/** Oldest first. Omits a submission that has nothing to gain any more, as when a worker has judged it since. */
export async function readWaiting({ database }: Unrestricted, ids: readonly string[]): Promise<Waiting[]> {
  const rows = await database.$queryRaw<Row[]>`
    select s."accountId", s.id, s.kata, s.language, ${ms('s."createdAt"')} as "atMs", s."pastedPercent",
      r.pass->>'part' as part, ${resultIn('s.verdict')} as stored, ${resultIn('r.pass')} as today,
      a.incident, ${attemptItemColumns},
      a.mode <> 'practice' and a."end" is not distinct from 'abandoned'
        and not exists (select from "Submission" where "attemptId" = a.id and outcome = 'passed') as "isMisled"
    from "Submission" s join "Regrade" r on r."submissionId" = s.id join "Attempt" a on a.id = s."attemptId"
    where s.id = any(${uuids(ids)}) and s.state = 'done' and r.pass is not null
    order by s."createdAt", s.id`;
  return rows.flatMap(({ stored, today, isMisled, ...row }) => {
    const gain = regradeGain(row, stored, today);
    if (gain === null) return [];
    const keepsAttempt = gain === 'pass' && isMisled;
    const attempt = attemptItem(keepsAttempt ? { ...row, end: 'handed-in' } : row);
    const item = submissionItem({ ...row, outcome: 'passed' }, attempt);
    const held = earnedStages(row.kata, stagesOf(today));
    const submission = gain === 'pass' ? item : { ...item, outcome: today.kind, held };
    return { accountId: row.accountId, gain, was: stored.kind, keepsAttempt, submission };
  });
}

/** All that one learner's grades in one cohort rest on. */
export interface Graded {
  cohort: { id: string; name: string };
  learner: { id: string; name: string; email: string };
  course: Course;
  enrolment: Enrolment;
  work: readonly WorkItem[];
}

export interface PointEffect
  extends Pick<Graded, 'cohort' | 'learner'>, Pick<Grade, 'assignment' | 'kata' | 'title' | 'outOf'> {
  /** The points. They are equal if an adjustment stands. */
  from: number;
  to: number;
  adjusted: boolean;
  /** What the work earns by itself. */
  earned: { from: number; to: number };
}

/** By cohort, then by name. An archived cohort's grades are final, so it is left out. */
export async function readGraded({ database }: Unrestricted, waiting: readonly Waiting[]): Promise<Graded[]> {
  const ids = [...new Set(waiting.map(({ accountId }) => accountId))];
  const learners = await database.account.findMany({
    where: { id: { in: ids } },
    select: { id: true, name: true, email: true },
    orderBy: [{ name: 'asc' }, { email: 'asc' }],
  });
  const cohorts = await database.cohort.findMany({
    where: { archivedAt: null, memberships: { some: { accountId: { in: ids }, role: 'learner' } } },
    select: { id: true, name: true },
    orderBy: [{ name: 'asc' }, { id: 'asc' }],
  });
  const graded: Graded[] = [];
  for (const cohort of cohorts) {
    const course = await readCourse(database, cohort.id);
    const reader = cohortReader(database, cohort.id);
    const enrolments = await readEnrolments(reader, course.zone, ids);
    const work = await readWork(await readVersions(reader, ids), [{ course, enrolments }]);
    for (const learner of learners) {
      const enrolment = enrolments.get(learner.id);
      const own = work.get(learner.id);
      if (enrolment && own) graded.push({ cohort, learner, course, enrolment, work: own });
    }
  }
  return graded;
}

/** It adds the verdicts to the work in memory, so it neither writes nor locks. */
export function pointEffects(graded: readonly Graded[], waiting: readonly Waiting[]): PointEffect[] {
  const byLearner = Map.groupBy(waiting, ({ accountId }) => accountId);
  const nowMs = now().getTime();
  return graded.flatMap(({ cohort, learner, course, enrolment, work }) => {
    const rejudged = new Map(byLearner.get(learner.id)?.map(({ submission }) => [submission.id, submission]));
    const newWork = [...work.filter(({ id }) => !rejudged.has(id)), ...rejudged.values()];
    const before = gradesOf(work, course, enrolment, nowMs);
    return gradesOf(newWork, course, enrolment, nowMs).flatMap((grade, index) => {
      const old = before[index]!;
      if (old.earned === grade.earned) return [];
      return {
        cohort,
        learner,
        assignment: grade.assignment,
        kata: grade.kata,
        title: grade.title,
        outOf: grade.outOf,
        from: old.points,
        to: grade.points,
        adjusted: grade.adjusted !== 'no',
        earned: { from: old.earned, to: grade.earned },
      };
    });
  });
}
