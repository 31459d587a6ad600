/** Sets the lesson's exam, and gives its candidates what they need to start it. */
import type { Language } from '#contract/language/languages.ts';
import { minuteMs } from '#contract/time-units.ts';
import { hashPassword } from '#domain/account/password.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import type { Candidate } from './people/tour.ts';
import type { Cohort } from './rows.ts';

const password = 'of a benchmark on this machine alone';
const roomCode = 'HALL42';

export const candidateOf = (cohort: Cohort, account: string): Candidate => ({
  email: `${account}@example.test`,
  password,
  cohort: cohort.id,
  roomCode,
});

/**
 * Opens an exam for at least `seconds`, and gives its learners a password. Its window closes before anybody's time is
 * up, so that all have one deadline. Resolves to that, which is always a whole minute.
 */
export async function setExam(
  database: PrismaClient,
  { id: cohortId, learners }: Cohort,
  { kata, language, seconds }: { kata: string; language: Language; seconds: number },
): Promise<number> {
  const passwordHash = await hashPassword(password);
  await database.account.updateMany({ where: { id: { in: learners } }, data: { passwordHash } });
  await database.cohort.updateMany({ where: { id: cohortId }, data: { languages: [language] } });
  const deadlineMs = Math.ceil((Date.now() + seconds * 1000) / minuteMs) * minuteMs;
  // It names only columns that earlier versions have too, so that they can be compared.
  await database.$executeRaw`
    insert into "Assignment" ("cohortId", kata, opens, due, "examMinutes", points, partial, "roomCode")
    values (${cohortId}::uuid, ${kata}, ${inUtc(Date.now())}, ${inUtc(deadlineMs)}, 30, 40, true, ${roomCode})`;
  return deadlineMs;
}

const inUtc = (ms: number): string => new Date(ms).toISOString().slice(0, 16);
