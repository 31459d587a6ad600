/** Stores a learner's past work for a page to show, without the queue or the judge. */
import { failedWith, passedWith, ruleThat } from '#contract/testing/verdicts.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { compareLessons } from '#domain/work/submission/comparison.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { database } from '../database.ts';

export const pass = passedWith([ruleThat('held', 'order')]);
export const failure = failedWith([ruleThat('broken', 'order')], ['order']);
export const untimed = { mode: 'practice', limitSeconds: null, deadlineAt: null } as const;

export const minuteOf = ({ startedAt }: Pick<Attempt, 'startedAt'>, minute: number): Date =>
  new Date(startedAt.getTime() + minute * minuteMs);

/** A timed attempt that ended after 15 of its 20 minutes. Each starts an hour after the learner's previous one. */
export async function pastAttempt(
  learner: Actor,
  over: Partial<Prisma.AttemptUncheckedCreateInput> = {},
): Promise<Attempt> {
  const earlier = await database().attempt.count({ where: { accountId: learner.id } });
  const startedAt = new Date(Date.UTC(2020, 2, 1, earlier));
  return someAttempt(database(), learner.id, {
    mode: 'timed',
    startedAt,
    limitSeconds: 1200,
    deadlineAt: minuteOf({ startedAt }, 20),
    endedAt: minuteOf({ startedAt }, 15),
    end: 'handed_in',
    ...over,
  });
}

/** Submits in that minute of the attempt, and returns the submission's id. */
export async function judged(
  attempt: Attempt,
  minute: number,
  verdict: Verdict,
  over: Partial<Prisma.SubmissionUncheckedCreateInput> = {},
): Promise<string> {
  const { id } = await database().submission.create({
    data: {
      accountId: attempt.accountId,
      attemptId: attempt.id,
      kata: attempt.kata,
      language: 'typescript',
      source: Buffer.from(`// Minute ${minute}`),
      createdAt: minuteOf(attempt, minute),
      state: 'done',
      verdict: { ...verdict, kata: attempt.kata },
      ...over,
    },
  });
  await compareLessons(unrestricted(database(), 'backfill'));
  return id;
}
