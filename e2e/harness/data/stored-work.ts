/** Stored attempts and submissions, for tests whose subject is neither the start page nor the judge. */
import { randomUUID } from 'node:crypto';
import { minuteMs } from '#contract/time-units.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { Attempt, PrismaClient, Submission } from '#prisma/generated/client.ts';

/** The columns of a timed attempt that began a minute ago. No job waits for its deadline. */
export function onTheClock(): Pick<Attempt, 'mode' | 'startedAt' | 'limitSeconds' | 'deadlineAt'> {
  const startedAt = new Date(Date.now() - minuteMs);
  const limitSeconds = 1200;
  return { mode: 'timed', startedAt, limitSeconds, deadlineAt: new Date(startedAt.getTime() + limitSeconds * 1000) };
}

/** A pass of the first kata. */
export const passedVerdict = {
  ...internalErrorVerdict({ id: '', kata: 'logical-clocks' }),
  kind: 'passed',
  suite: '41bd07e9ab12',
  traceHash: '9a0c2f7711223344',
  bonus: [],
  bonusViolations: [],
  sample: { nodes: 1, events: [] },
} as Verdict;

/** Stores TypeScript as the attempt's newest draft, and as a submission with this verdict. */
export async function storeJudged(
  database: PrismaClient,
  { id: attemptId, accountId, kata }: Attempt,
  verdict: Verdict,
  source = 'export class Process {}',
): Promise<Submission> {
  const code = { attemptId, language: 'typescript', source: Buffer.from(source) };
  const revision = (await database.draft.count({ where: { attemptId } })) + 1;
  await database.draft.create({ data: { ...code, revision, tab: randomUUID(), savedAt: new Date() } });
  return database.submission.create({
    data: { ...code, accountId, kata, state: 'done', verdict, judgedAt: new Date() },
  });
}

export async function storeEnd(database: PrismaClient, { id }: Attempt, end: 'handed_in' | 'abandoned'): Promise<void> {
  await database.attempt.update({ where: { id }, data: { endedAt: new Date(), end } });
}
