/** Stores learners' work on Raft around one fixed moment, at which the tests read an instructor's pages. */
import { failedWith, ruleThat } from '#contract/testing/verdicts.ts';
import { withClock } from '#domain/clock.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { raft } from '#server/summaries/gradebook/testing/term.ts';
import { readPage } from '#server/testing/read-page.tsx';

/** Counts back from a week after Raft's due date in `someTerm`. */
export const minutesAgo = (minutes: number): Date => new Date(Date.UTC(2020, 10, 1, 12, -minutes));

export const readThen: typeof readPage = (...asked) => withClock(minutesAgo(0), () => readPage(...asked));

export const oneLeader = 'single-leader-per-term';

/** Opens an attempt that began 20 minutes ago, and returns its id. */
export async function atWork({ id }: Actor, minutesLeft: number): Promise<string> {
  const clock = {
    startedAt: minutesAgo(20),
    limitSeconds: (20 + minutesLeft) * 60,
    deadlineAt: minutesAgo(-minutesLeft),
  };
  return (await someAttempt(database(), id, { kata: raft, mode: 'timed', ...clock })).id;
}

/** Breaks `oneLeader` at line 2 once a minute, last five minutes ago. Returns the last submission's id. */
export async function fail({ id: accountId }: Actor, attemptId: string, times: number): Promise<string> {
  const failed = failedWith([ruleThat('broken', oneLeader)], [oneLeader]);
  const violation = failed.violations[0]!;
  // Without a schedule, it would count as a rule about the source.
  const counterexample = { ...violation.counterexample, schedule: [{ kind: 'local' }] };
  const verdict = { ...failed, kata: raft, violations: [{ ...violation, counterexample, line: 2 }] };
  const code = { kata: raft, language: 'typescript', source: Buffer.from('one\ntwo\nthree') };
  const data = Array.from({ length: times }, (_, index) => ({
    accountId,
    attemptId,
    ...code,
    state: 'done' as const,
    verdict,
    createdAt: minutesAgo(4 + times - index),
  }));
  return (await database().submission.createManyAndReturn({ data, select: { id: true } })).at(-1)!.id;
}

/** Asks a question that waits for an answer. */
export async function ask({ id: authorId }: Actor, cohortId: string, submissionId: string, line = 1): Promise<void> {
  const comments = { create: { authorId, text: 'Why?', createdAt: minutesAgo(3) } };
  await database().conversation.create({
    data: { cohortId, submissionId, line, waitingSince: minutesAgo(3), comments },
  });
}
