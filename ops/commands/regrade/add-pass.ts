/** Gives a submission the pass that today's suite found, dated at submission. */
import { keepChange } from '#domain/change/keep-change.ts';
import { tell } from '#domain/queue.ts';
import type { Prisma, PrismaClient } from '#prisma/generated/client.ts';

/**
 * Standing, times, repetition and dashboards are all computed from verdicts and submission times, so replacing the
 * verdict is enough. `Regrade` keeps the earlier one. Returns false if there is no such pass.
 */
export const addPass = (database: PrismaClient, id: string): Promise<boolean> =>
  database.$transaction(async (transaction) => {
    const taken = await transaction.$executeRaw`
      update "Regrade" r set "earlierVerdict" = s.verdict, "addedAt" = now() from "Submission" s
      where s.id = ${id}::uuid and r."submissionId" = s.id and r.pass is not null and s.state = 'done' and s.outcome <> 'passed'`;
    if (taken === 0) return false;
    const earlier = await transaction.submission.findUniqueOrThrow({
      where: { id },
      select: { accountId: true, attemptId: true, kata: true, outcome: true },
    });
    await keepAttempt(transaction, id, earlier.attemptId);
    await transaction.$executeRaw`
      update "Submission" s set verdict = r.pass, "schedulesExplored" = (r.pass->>'schedules')::int
      from "Regrade" r where s.id = ${id}::uuid and r."submissionId" = s.id`;
    await transaction.$executeRaw`update "Regrade" set pass = null where "submissionId" = ${id}::uuid`;
    const { accountId, kata, outcome } = earlier;
    const detail = { kata, submission: id, outcome: outcome ?? '' };
    await keepChange(transaction, { kind: 'pass-added', detail, by: null, about: accountId });
    await tell(transaction, { kind: 'submission', id });
    return true;
  });

/**
 * An abandoned timed attempt counts for nothing. This learner abandoned it because we said that it had not passed, so
 * it now counts as submitted. If another of its submissions had passed, the learner knew what they gave up, and it
 * stays abandoned.
 */
async function keepAttempt(transaction: Prisma.TransactionClient, submissionId: string, attemptId: string) {
  // If the learner is giving up right now, either we see that they have, or they see this pass and are refused.
  await transaction.$queryRaw`select id from "Attempt" where id = ${attemptId}::uuid for update`;
  const { count } = await transaction.attempt.updateMany({
    where: {
      id: attemptId,
      end: 'abandoned',
      mode: { not: 'practice' },
      submissions: { none: { outcome: 'passed' } },
    },
    data: { end: 'handed_in' },
  });
  if (count > 0) await transaction.regrade.update({ where: { submissionId }, data: { earlierEnd: 'abandoned' } });
}
