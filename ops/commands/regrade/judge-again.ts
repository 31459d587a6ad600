/** Judges stored failures with today's suite, one at a time, and only while no learner's job is waiting. */
import { setTimeout as pause } from 'node:timers/promises';
import type { GradeRequest } from '#contract/judge/request.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { judgeOnceMore } from '#domain/regrade/judge-once-more.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { someoneWaits } from '#domain/work/queue/line.ts';
import type { Judge } from '#grader/judge.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import type { StoredFailure } from './stored-failures.ts';

export interface Regrading {
  database: PrismaClient;
  judge: Pick<Judge, 'grade'>;
  /** Stops after the current submission. Finished results are kept. */
  signal: AbortSignal;
}

/** How often to check the queue while it holds learners' jobs. */
const lookMs = 500;

const suiteOf = (verdict: Verdict): string | null => (verdict.kind === 'internal-error' ? null : verdict.suite);

/** The hash of today's suite for a kata or its part in one language, or null if the judge fails. */
export async function suiteOfToday(
  judge: Pick<Judge, 'grade'>,
  asked: Pick<GradeRequest, 'kata' | 'part' | 'language'>,
): Promise<string | null> {
  return suiteOf(await judge.grade({ ...asked, source: '' }));
}

/**
 * Records today's result for each of `failures`, without changing the submission's verdict. If the judge itself fails,
 * nothing is recorded and the next run tries again. `onJudged` gets the new verdict's kind.
 */
export async function judgeAgain(
  failures: readonly Pick<StoredFailure, 'id' | 'kata' | 'part'>[],
  { database, judge, signal }: Regrading,
  onJudged: (submission: string, outcome: string) => void,
): Promise<void> {
  for (const failure of failures) {
    while (!signal.aborted && (await someoneWaits(unrestricted(database, 'queue')))) await pause(lookMs);
    if (signal.aborted) return;
    const verdict = await judgeOnceMore(failure, { database, judge, suiteOf });
    if (verdict) onJudged(failure.id, verdict.kind);
  }
}
