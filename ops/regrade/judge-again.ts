/** Judges stored failures with today's suite, one at a time, and only while nobody's work waits for the judge. */
import { setTimeout as pause } from 'node:timers/promises';
import { languageSchema } from '../../contract/languages.ts';
import { judgingQueue } from '../../contract/queue.ts';
import { decodeText } from '../../contract/text/codec.ts';
import type { Judge } from '../../grader/judge.ts';
import { Prisma } from '../../prisma/generated/client.ts';
import type { PrismaClient } from '../../prisma/generated/client.ts';
import type { StoredFailure } from './stored-failures.ts';

export interface Regrading {
  database: PrismaClient;
  judge: Pick<Judge, 'grade'>;
  /** Ends it after the submission in hand. What is judged stays judged. */
  signal: AbortSignal;
}

/** A kata's suite as every verdict of today names it; null if the judge itself fails. An empty source gets as far as that. */
export async function suiteOfToday(judge: Pick<Judge, 'grade'>, kata: string): Promise<string | null> {
  const verdict = await judge.grade({ kata, language: 'typescript', source: '' });
  return verdict.kind === 'internal-error' ? null : verdict.suite;
}

/**
 * Notes for each of `failures` what today's suite says; the submission keeps its verdict. After a failure of the judge itself nothing is noted,
 * and the next run tries again. `onJudged` hears the new verdict's kind.
 */
export async function judgeAgain(
  failures: readonly Pick<StoredFailure, 'id' | 'kata'>[],
  { database, judge, signal }: Regrading,
  onJudged: (submission: string, outcome: string) => void,
): Promise<void> {
  for (const { id, kata } of failures) {
    await untilNobodyWaits(database, signal);
    if (signal.aborted) return;
    const { language, source } = await database.submission.findUniqueOrThrow({
      where: { id },
      select: { language: true, source: true },
    });
    const request = { kata, language: languageSchema.parse(language), source: decodeText(source) };
    const verdict = await judge.grade(request);
    if (verdict.kind !== 'internal-error') {
      const pass = verdict.kind === 'passed' ? (verdict as Prisma.InputJsonObject) : Prisma.DbNull;
      const data = { suite: verdict.suite, at: new Date(), outcome: verdict.kind, pass };
      await database.regrade.upsert({
        where: { submissionId: id },
        create: { submissionId: id, ...data },
        update: data,
      });
    }
    onJudged(id, verdict.kind);
  }
}

/** How often the queue is looked at while somebody's work is in it. */
const lookMs = 500;

async function untilNobodyWaits(database: PrismaClient, signal: AbortSignal): Promise<void> {
  while (!signal.aborted && (await someoneWaits(database))) await pause(lookMs);
}

/** Whether a run or submission is waiting or being judged. Where no worker lives, jobs may lie in the queue for as long as the site is stopped. */
export async function someoneWaits(database: PrismaClient): Promise<boolean> {
  const [row] = await database.$queryRaw<{ waits: boolean }[]>`
    select exists (select from pgboss.job where name = ${judgingQueue} and state <= 'active')
      and exists (select from "Worker" where "seenAt" > now() - interval '15 seconds') as waits`;
  return row!.waits;
}
