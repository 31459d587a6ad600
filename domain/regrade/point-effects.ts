/** What new verdicts do to points. It adds them to the work in memory, so it neither writes nor locks. */
import type { Course } from '#content/course/course.ts';
import type { Enrolment } from '#content/course/enrolment.ts';
import { gradesOf, type Grade } from '#content/course/grade.ts';
import type { WorkItem } from '#content/standing/work.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { now } from '../clock.ts';
import { readCourse } from '../course/read-course.ts';
import { readEnrolments } from '../work/access/enrolments.ts';
import { cohortReader } from '../work/access/reader.ts';
import { readWork } from '../work/standing/graded-work.ts';
import { readVersions } from '../work/standing/versions.ts';
import type { Waiting } from './waiting.ts';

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
export async function readGraded(database: PrismaClient, waiting: readonly Waiting[]): Promise<Graded[]> {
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
      const [enrolment, own] = [enrolments.get(learner.id), work.get(learner.id)];
      if (enrolment && own) graded.push({ cohort, learner, course, enrolment, work: own });
    }
  }
  return graded;
}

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
