/** A learner who has met the completion standard alone. */
import { requiredKatas } from '#content/standing/required-katas.ts';
import { minuteMs } from '#contract/time-units.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { encodeWriting } from '#domain/writing/texts.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';

const start = new Date('2025-11-23T09:00:00Z');
const later = (minutes: number) => new Date(start.getTime() + minutes * minuteMs);
const answers = Array<string>(6).fill('An answer.') as [string, string, string, string, string, string];

/** Stores enough work to meet all five requirements, with every text self-assessed. Returns the texts' ids. */
export async function completeAlone(
  actor: Actor,
): Promise<{ argument: string; analyses: string[]; sentences: string[] }> {
  const write = async (data: Omit<Prisma.WritingUncheckedCreateInput, 'accountId' | 'complete' | 'createdAt'>) => {
    const about = { accountId: actor.id, complete: true, createdAt: later(15) };
    const { id } = await database().writing.create({ data: { ...about, ...data } });
    const review = { reviewerId: actor.id, selfAssessed: true, outcome: 'accepted' as const, marks: {}, remarks: [] };
    await database().review.create({ data: { ...review, writingId: id, reasons: '', createdAt: later(60) } });
    return id;
  };
  const makeAttempt = async (kata: string, number: number, mode: 'timed' | 'from_memory', incident?: string) => {
    const clock = { startedAt: start, limitSeconds: 1200, deadlineAt: later(20), endedAt: later(16) };
    const { id } = await database().attempt.create({
      data: { accountId: actor.id, kata, number, mode, incident, end: 'handed_in', contentHash: 'abc', ...clock },
    });
    return id;
  };
  const pass = async (kata: string, number: number, mode: 'timed' | 'from_memory') => {
    const attemptId = await makeAttempt(kata, number, mode);
    const verdict = {
      ...internalErrorVerdict({ id: '', kata }),
      kind: 'passed',
      suite: '41bd07e9ab12',
      traceHash: '9a0c2f77',
      bonus: [],
      bonusViolations: [],
      sample: { nodes: 1, events: [] },
    } as Verdict;
    const work = { accountId: actor.id, kata, attemptId, language: 'typescript', source: new Uint8Array([32]) };
    await database().submission.create({ data: { ...work, createdAt: later(12), state: 'done', verdict } });
    return attemptId;
  };
  await pass('logical-clocks', 1, 'timed');
  await pass('logical-clocks', 2, 'from_memory');
  await pass('raft-election', 1, 'timed');
  const attemptId = await pass('idempotent-payments', 1, 'timed');
  const text = encodeWriting({ kind: 'argument', argument: 'word '.repeat(60) });
  const argument = await write({ kind: 'argument', kata: 'idempotent-payments', attemptId, text, words: 60 });
  const analyses: string[] = [];
  for (const [index, incident] of ['roblox-2021-10-28', 'github-2018-10-21'].entries()) {
    const analysis = { incident, answers, quotation: 'A line.', concepts: [] };
    const text = new TextEncoder().encode(JSON.stringify(analysis));
    const attemptId = await makeAttempt('outage-postmortem', index + 1, 'timed', incident);
    analyses.push(await write({ kind: 'analysis', kata: 'outage-postmortem', incident, attemptId, text, words: 600 }));
  }
  const sentences: string[] = [];
  for (const slug of requiredKatas) {
    const text = encodeWriting({ kind: 'explanation', sentence: `What ${slug} comes down to.` });
    sentences.push(await write({ kind: 'explanation', kata: slug, text, words: 5 }));
  }
  return { argument, analyses, sentences };
}
