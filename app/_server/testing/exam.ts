/** Stores exams and sittings, for database tests that are about something other than setting or starting one. */
import { minuteMs } from '#contract/time-units.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';
import { actorOf, type Actor } from '#server/requests/session/actor.ts';
import { database } from '../database.ts';
import { sessionFor } from './database.ts';

export const examKata = 'payments-on-redis';

/** Minutes from the window's opening. It closes at 60. */
export const examMinute = (minute: number): Date => new Date(Date.parse('2026-03-01T10:00:00Z') + minute * minuteMs);

/** Sets an exam of 30 minutes for 40 points, in a cohort whose zone is UTC. Without a title, it has the earlier rules. */
export async function storeExam(
  cohortId: string,
  over: Partial<Prisma.AssignmentUncheckedCreateInput> = {},
): Promise<void> {
  const usual = { kata: examKata, opens: '2026-03-01T10:00', due: '2026-03-01T11:00', points: 40, examMinutes: 30 };
  const row = { cohortId, ...usual, ...over };
  await database().assignment.upsert({
    where: { cohortId_id: { cohortId, id: (row.number ?? 1) > 1 ? `${row.kata}--${row.number}` : row.kata } },
    create: row,
    update: row,
  });
}

/** A running sitting that began at the opening, and belongs to `sessionFor(learner)`. */
export async function storeSitting(
  learner: Actor,
  cohortId: string,
  over: Partial<Prisma.AttemptUncheckedCreateInput> = {},
): Promise<Attempt> {
  const own = { accountId: learner.id, kata: over.kata ?? examKata };
  const deadlineAt = over.deadlineAt ?? examMinute(30);
  return database().attempt.create({
    data: {
      ...own,
      number: (await database().attempt.count({ where: own })) + 1,
      mode: 'timed',
      startedAt: examMinute(0),
      limitSeconds: 30 * 60,
      deadlineAt,
      standardDeadlineAt: deadlineAt,
      contentHash: '',
      examCohortId: cohortId,
      assignment: own.kata,
      sitting: 1,
      sessionId: sessionFor(learner)!.id,
      ...over,
    },
  });
}

/** The learner as a request finds them now, with their seat. Another `sessionId` is another browser. */
export async function inBrowser(learner: Actor, sessionId = sessionFor(learner)!.id): Promise<Actor> {
  return (await actorOf({ ...sessionFor(learner)!, id: sessionId }, 'open'))!;
}
