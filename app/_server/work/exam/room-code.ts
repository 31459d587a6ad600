/** Checks the code that an instructor reads out in the room. Nothing here returns it. */
import { asHeard } from '#domain/cohort/heard-code.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { refused, type Refused } from '#server/refusal.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { overLimit } from '#server/requests/limit/over-limit.ts';

type Reading = Pick<Prisma.TransactionClient, 'assignment'>;

const wrongCode = refused('That room code isn’t right. Check it with your instructor.');

/** Empty if the exam has none. */
async function readCode(reading: Reading, cohortId: string, id: string): Promise<string> {
  const row = await reading.assignment.findFirst({ where: { cohortId, id }, select: { roomCode: true } });
  return asHeard(row?.roomCode ?? '');
}

/** Checks no policy. */
export const asksForRoomCode = async (cohortId: string, assignment: string): Promise<boolean> =>
  (await readCode(database(), cohortId, assignment)) !== '';

/** Null if `code` is the exam's, or the exam has none. Call it within `limitingGuesses`. */
export async function roomCodeRefusal(
  reading: Reading,
  { cohort, assignment, code }: { cohort: string; assignment: string; code: string },
): Promise<Refused | null> {
  const wanted = await readCode(reading, cohort, assignment);
  if (wanted === '' || wanted === asHeard(code)) return null;
  return asHeard(code) === '' ? refused('Enter the room code. Your instructor gives it out in the room.') : wrongCode;
}

/** Counts the try first, so that guesses in parallel gain nothing, and refunds it unless the code was wrong. */
export async function limitingGuesses<Answer>(
  accountId: string,
  guess: () => Promise<Answer | Refused>,
): Promise<Answer | Refused> {
  const answer = (await overLimit('roomCodes', accountId)) ?? (await guess());
  if (answer !== wrongCode) await limits.roomCodes.giveBack(accountId);
  return answer;
}
