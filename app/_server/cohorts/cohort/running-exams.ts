/** Finds a cohort's running and due exams, which hold up some changes to the cohort. Checks no policy. */
import { examOf } from '#content/course/exam.ts';
import { now } from '#domain/clock.ts';
import { courseOfRow } from '#domain/course/read-course.ts';
import { parseEnrolments } from '#domain/work/access/enrolments.ts';
import { learnsIn, listMemberships } from '#domain/work/access/own-courses.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { asViewer } from '#server/readers.ts';

/** How many learners are writing, by assignment. It leaves out trials, and exams that nobody is sitting. */
export async function countWriting(
  reading: Prisma.TransactionClient,
  cohortId: string,
  accountId?: string,
): Promise<Map<string, number>> {
  const groups = await reading.attempt.groupBy({
    by: ['assignment'],
    where: { examCohortId: cohortId, accountId, sitting: { not: null }, endedAt: null },
    _count: true,
  });
  return new Map(groups.map(({ assignment, _count }) => [assignment!, _count]));
}

/** Whether the learner has yet to start an exam of this cohort whose window is open. */
export async function hasExamDue(
  transaction: Prisma.TransactionClient,
  cohortId: string,
  accountId: string,
): Promise<boolean> {
  const memberships = await listMemberships(asViewer({ id: accountId }, transaction));
  const membership = memberships.filter(learnsIn).find(({ id }) => id === cohortId.toLowerCase());
  if (membership === undefined) return false;
  const course = courseOfRow(membership);
  const [enrolment] = parseEnrolments(membership.id, course.zone, [membership]);
  return course.assignments.some(
    (one) => one.supervised && examOf(one, enrolment!, now().getTime()).state.kind === 'due',
  );
}
