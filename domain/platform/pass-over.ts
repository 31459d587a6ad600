/**
 * A class list would bring back anybody whom we delete, within minutes. So a course remembers whom to pass over: erased
 * people, staff and removed rows. Their own click as a learner still counts.
 */
import { hash } from 'node:crypto';
import type { Prisma } from '#prisma/generated/client.ts';

/** `scope` is the course's id for one term, or the platform's for the course's later terms too. */
export const subjectHash = (scope: string, subject: string): string => hash('sha256', `${scope} ${subject}`);

/** Also deletes their place on the course's list, unless it has an account. */
export async function passOver(
  transaction: Prisma.TransactionClient,
  courseId: string,
  subject: string,
  scope = courseId,
): Promise<void> {
  const mark = subjectHash(scope, subject);
  await transaction.platformCourse.updateMany({
    where: { id: courseId, NOT: { passedOver: { has: mark } } },
    data: { passedOver: { push: mark } },
  });
  await transaction.platformLearner.deleteMany({ where: { courseId, subject, accountId: null } });
}

/** Takes a row's person off the class lists. Somebody who has dropped the course comes back if they enrol again. */
export async function unlistRow(
  transaction: Prisma.TransactionClient,
  invitation: Prisma.InvitationWhereInput,
): Promise<void> {
  const listed = await transaction.platformLearner.findMany({ where: { invitation, droppedAt: null } });
  for (const { courseId, subject } of listed) await passOver(transaction, courseId, subject);
  await transaction.platformLearner.deleteMany({ where: { invitation, accountId: null } });
}
