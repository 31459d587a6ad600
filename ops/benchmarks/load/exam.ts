/** An exam's rows: its terms beforehand, and what its deadline submitted. */
import { graceMs } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import { minuteMs } from '#contract/time-units.ts';
import { hashPassword } from '#domain/account/password.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import type { Candidate } from './people/tour.ts';
import type { Cohort } from './rows.ts';

export interface ExamFigures {
  /** Learners who started it. */
  sittings: number;
  submittedByDeadline: number;
  /** From the deadline until the database had the last verdict. Null if one never came, or there is none. */
  lastVerdictMs: number | null;
}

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

/** Ends the sittings at once, and submits nothing. */
export const endExam = (database: PrismaClient, { id }: Cohort): Promise<unknown> =>
  database.attempt.updateMany({ where: { examCohortId: id }, data: { endedAt: new Date(), end: 'expired' } });

export async function readExam(database: PrismaClient, { id }: Cohort, deadlineMs: number): Promise<ExamFigures> {
  const sitting = { examCohortId: id, deadlineAt: new Date(deadlineMs) };
  const submissions = await database.submission.findMany({
    where: { attempt: sitting },
    select: { by: true, judgedAt: true },
  });
  const lastMs = Math.max(...submissions.map(({ judgedAt }) => judgedAt?.getTime() ?? Infinity));
  return {
    sittings: await database.attempt.count({ where: sitting }),
    submittedByDeadline: submissions.filter(({ by }) => by === 'deadline').length,
    lastVerdictMs: Number.isFinite(lastMs) ? lastMs - deadlineMs : null,
  };
}

/** Counts the sittings whose last timely draft is in none of their submissions. */
export async function countUnsubmitted(database: PrismaClient, { id }: Cohort): Promise<number> {
  const rows = await database.$queryRaw<unknown[]>`
    select sitting.id from "Attempt" as sitting,
      lateral (
        select source from "Draft"
        where "attemptId" = sitting.id and "savedAt" <= sitting."deadlineAt" + ${graceMs}::int * interval '1 ms'
        order by revision desc limit 1) as draft
    where "examCohortId" = ${id}::uuid
      and not exists (select from "Submission" where "attemptId" = sitting.id and source = draft.source)`;
  return rows.length;
}
