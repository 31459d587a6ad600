/**
 * A class list would bring back anybody whom we delete, within minutes. So a course remembers whom to pass over: erased
 * people, staff and removed rows. Their own click as a learner still counts.
 */
import { hash } from 'node:crypto';
import type { Prisma } from '#prisma/generated/client.ts';

export const subjectHash = (platformId: string, subject: string): string => hash('sha256', `${platformId} ${subject}`);

/** Also deletes their place on the course's list, unless it has an account. */
export async function passOver(
  transaction: Prisma.TransactionClient,
  course: { id: string; platformId: string },
  subject: string,
): Promise<void> {
  const mark = subjectHash(course.platformId, subject);
  await transaction.platformCourse.updateMany({
    where: { id: course.id, NOT: { passedOver: { has: mark } } },
    data: { passedOver: { push: mark } },
  });
  await transaction.platformLearner.deleteMany({ where: { courseId: course.id, subject, accountId: null } });
}

/** Does that for everybody who matches, in each course. */
export async function passOverAll(
  transaction: Prisma.TransactionClient,
  where: Prisma.PlatformLearnerWhereInput,
): Promise<void> {
  const learners = await transaction.platformLearner.findMany({ where, include: { course: true } });
  for (const { course, subject } of learners) await passOver(transaction, course, subject);
}
