/** Gives a submission the verdict that today's suite found, dated at submission. */
import { keepChange } from '#domain/change/keep-change.ts';
import { tell } from '#domain/queue.ts';
import type { Prisma, PrismaClient } from '#prisma/generated/client.ts';

/**
 * Standing, times, repetition and dashboards are all computed from verdicts and submission times, so replacing the
 * verdict is enough. `Regrade` keeps the earlier one. Returns false if there is no such pass.
 */
export const addPass = (database: PrismaClient, id: string): Promise<boolean> =>
  database.$transaction(async (transaction) => {
    const earlier = await lockSubmission(transaction, id);
    if (earlier?.state !== 'done' || earlier.outcome === 'passed' || earlier.regrade?.outcome !== 'passed')
      return false;
    if (!(await replaceVerdict(transaction, id))) return false;
    await keepAttempt(transaction, id, earlier.attemptId);
    const { accountId, kata, outcome } = earlier;
    const detail = { kata, submission: id, outcome: outcome ?? '' };
    await keepChange(transaction, { kind: 'pass-added', detail, by: null, about: accountId });
    return true;
  });

/** Replaces an internal error with the failure that today's suite found. Returns false if a worker was faster. */
export const settleError = (database: PrismaClient, id: string): Promise<boolean> =>
  database.$transaction(async (transaction) => {
    const earlier = await lockSubmission(transaction, id);
    return earlier?.outcome === 'internal-error' && replaceVerdict(transaction, id);
  });

async function lockSubmission(transaction: Prisma.TransactionClient, id: string) {
  // If the learner is giving up right now, either we see that they have, or they see the pass and are refused.
  await transaction.$executeRaw`
    select from "Attempt" where id = (select "attemptId" from "Submission" where id = ${id}::uuid) for update`;
  // A worker may be about to requeue it.
  await transaction.$executeRaw`select from "Submission" where id = ${id}::uuid for no key update`;
  return transaction.submission.findUnique({
    where: { id },
    select: {
      accountId: true,
      attemptId: true,
      kata: true,
      state: true,
      outcome: true,
      regrade: { select: { outcome: true } },
    },
  });
}

/** Returns false if no new verdict is waiting. */
async function replaceVerdict(transaction: Prisma.TransactionClient, id: string): Promise<boolean> {
  const taken = await transaction.$executeRaw`
    update "Regrade" r set "earlierVerdict" = s.verdict, "addedAt" = now() from "Submission" s
    where s.id = ${id}::uuid and r."submissionId" = s.id and r.pass is not null`;
  if (taken === 0) return false;
  await transaction.$executeRaw`
    update "Submission" s set verdict = r.pass, "schedulesExplored" = (r.pass->>'schedules')::int, "rejudgeAt" = null
    from "Regrade" r where s.id = ${id}::uuid and r."submissionId" = s.id`;
  await transaction.$executeRaw`update "Regrade" set pass = null where "submissionId" = ${id}::uuid`;
  await tell(transaction, { kind: 'submission', id });
  return true;
}

/**
 * An abandoned timed attempt counts for nothing. This learner abandoned it because we said that it had not passed, so
 * it now counts as submitted. If another of its submissions had passed, the learner knew what they gave up, and it
 * stays abandoned.
 */
async function keepAttempt(transaction: Prisma.TransactionClient, submissionId: string, attemptId: string) {
  const { count } = await transaction.attempt.updateMany({
    where: {
      id: attemptId,
      end: 'abandoned',
      mode: { not: 'practice' },
      submissions: { none: { id: { not: submissionId }, outcome: 'passed' } },
    },
    data: { end: 'handed_in' },
  });
  if (count > 0) await transaction.regrade.update({ where: { submissionId }, data: { earlierEnd: 'abandoned' } });
}
