/** Lets the regrades that a cohort has applied catch up with work that it could not see before. */
import type { Prisma } from '#prisma/generated/client.ts';
import { queueTask } from '../kata/queue-task.ts';

/** Call it when a learner joins, returns or begins to share. A regrade judges nothing twice. */
export async function resumeRegrades(transaction: Prisma.TransactionClient, cohortId: string): Promise<void> {
  // Two learners may join at once, and a regrade has only one task.
  const applied = await transaction.$queryRaw<{ id: string }[]>`
    select id from "AssignmentRegrade" where "cohortId" = ${cohortId}::uuid and state = 'applied' order by id for no key update`;
  for (const { id } of applied) await queueTask(transaction, { kind: 'regrade', regradeId: id });
}
