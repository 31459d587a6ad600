/** Checks the code that an instructor reads out in the room. Nothing here returns it. */
import { asHeard } from '#domain/cohort/heard-code.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { refused, type Refused } from '#server/refusal.ts';
import { tryAgainIn } from '#server/requests/limit/in-words.ts';
import { countingTry, waitMsFor } from '#server/requests/limit/limiter.ts';
import { roomCodesLimit } from '#server/requests/limit/limits.ts';

/** Empty if the exam has none. */
const codeOf = (cohortId: string, id: string): Prisma.Sql =>
  Prisma.sql`coalesce((select "roomCode" from "Assignment" where "cohortId" = ${cohortId}::uuid and id = ${id}), '')`;

/** Checks no policy. */
export async function asksForRoomCode(cohortId: string, assignment: string): Promise<boolean> {
  const [{ code }] = await database().$select<[{ code: string }]>`select ${codeOf(cohortId, assignment)} as code`;
  return asHeard(code) !== '';
}

type Guess = Record<'accountId' | 'cohort' | 'assignment' | 'code', string>;

/**
 * Null if `code` is the exam's, or the exam has none. It counts a wrong one, so the transaction must commit. Call it under
 * `takeExamTurn`, so that guesses in parallel gain nothing.
 */
export async function roomCodeRefusal(
  transaction: Prisma.TransactionClient,
  { accountId, cohort, assignment, code }: Guess,
): Promise<Refused | null> {
  const [{ wanted, waitMs }] = await transaction.$queryRaw<[{ wanted: string; waitMs: number | null }]>`
    select ${codeOf(cohort, assignment)} as wanted, ${waitMsFor(roomCodesLimit, accountId)} as "waitMs"`;
  if (asHeard(wanted) === '') return null;
  if (asHeard(code) === '') return refused('Enter the room code. Your instructor gives it out in the room.');
  if (waitMs !== null) return refused(`Too many wrong room codes. ${tryAgainIn(waitMs)}.`);
  if (asHeard(code) === asHeard(wanted)) return null;
  await transaction.$executeRaw(countingTry(roomCodesLimit, accountId, Prisma.sql`(select) as once`));
  return refused('That room code isn’t right. Check it with your instructor.');
}
