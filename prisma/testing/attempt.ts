/** Creates an attempt for a test. The default is a practice attempt of logical-clocks that began an hour ago. */
import { hourMs } from '#contract/time-units.ts';
import type { Attempt, Prisma, PrismaClient } from '../generated/client.ts';

/** Numbered after the account's other attempts at this kata. Only one can be open, so give the others an end. */
export async function someAttempt(
  database: Pick<PrismaClient, 'attempt'>,
  accountId: string,
  over: Partial<Prisma.AttemptUncheckedCreateInput> = {},
): Promise<Attempt> {
  const kata = over.kata ?? 'logical-clocks';
  const number = (await database.attempt.count({ where: { accountId, kata } })) + 1;
  const startedAt = new Date(Date.now() - hourMs);
  return database.attempt.create({
    data: { accountId, kata, mode: 'practice', number, startedAt, contentHash: '', ...over },
  });
}
