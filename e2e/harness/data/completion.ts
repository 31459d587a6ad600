/** Stored work that meets the completion standard, so that tests need not earn it in the browser. */
import { requiredKatas } from '#content/standing/required-katas.ts';
import { dayMs, minuteMs } from '#contract/time-units.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { Prisma, PrismaClient } from '#prisma/generated/client.ts';
import type { TestAccount } from './account.ts';

type Written = Pick<Prisma.WritingUncheckedCreateInput, 'kind' | 'kata' | 'words'> & {
  incident?: string;
  attemptId?: string;
  text: object;
};

export const argument = `A retry is answered from the record. The claim of a key is one insert, so that of two requests with one key only one
goes on to the processor, and the other waits or is told to come back. The charge carries the same key, so that a crash between charging
and writing down what came of it is mended by asking again: the processor answers with the charge that it has.`;

/** By kata. */
export const sentences: Readonly<Record<string, string>> = {
  'logical-clocks':
    'Each process counts its events and takes over the larger count from every message, so a cause always has the smaller number.',
  'raft-election':
    'A leader needs the votes of a majority, two majorities share a node, and a node gives one vote in a term and keeps it on disk.',
  'idempotent-payments':
    'The first request with a key claims it in one atomic insert, and every later one gets the answer that was recorded under it.',
  'outage-postmortem':
    'One looks for what the design took for granted about failures, time and agreement, and for the moment at which that was not true.',
};

/** Writes a learner's work from three days ago. */
function workOf(database: PrismaClient, { id: accountId }: TestAccount) {
  const startedAt = new Date(Date.now() - 3 * dayMs);
  const later = (minutes: number) => new Date(startedAt.getTime() + minutes * minuteMs);

  const storeAttempt = async (kata: string, number: number, mode: 'timed' | 'from_memory', incident?: string) => {
    const clock = { startedAt, limitSeconds: 1800, deadlineAt: later(30), endedAt: later(16) };
    const about = { accountId, kata, number, mode, incident, end: 'handed_in' as const, contentHash: 'abcdef012345' };
    return (await database.attempt.create({ data: { ...about, ...clock } })).id;
  };
  const pass = async (kata: string, number: number, mode: 'timed' | 'from_memory') => {
    const attemptId = await storeAttempt(kata, number, mode);
    const hashes = { suite: '41bd07e9ab12', traceHash: '9a0c2f7711223344' };
    const passed = { kind: 'passed', bonus: [], bonusViolations: [], sample: { nodes: 1, events: [] }, ...hashes };
    const verdict = { ...internalErrorVerdict({ id: '', kata }), ...passed } as Verdict;
    const work = { accountId, kata, attemptId, language: 'typescript', source: new Uint8Array([32]) };
    const times = { createdAt: later(12.5), judgedAt: later(12.5) };
    await database.submission.create({ data: { ...work, ...times, state: 'done', verdict } });
    return attemptId;
  };
  const submit = async ({ text, ...about }: Written) => {
    const bytes = new TextEncoder().encode(JSON.stringify(text));
    const data = { accountId, complete: true, createdAt: later(15), text: bytes, ...about };
    return (await database.writing.create({ data })).id;
  };
  const selfAssess = async (writingId: string) => {
    const review = { reviewerId: accountId, selfAssessed: true, outcome: 'accepted' as const, marks: {}, remarks: [] };
    await database.review.create({ data: { ...review, writingId, reasons: '', createdAt: later(60) } });
  };
  return { storeAttempt, pass, submit, selfAssess };
}

/**
 * The first three requirements, with or without the timed pass of logical clocks. Returns the id of the argument, which
 * nobody has assessed.
 */
export async function passCodingKatas(
  database: PrismaClient,
  account: TestAccount,
  { bothClocks }: { bothClocks: boolean },
): Promise<string> {
  const { pass, submit } = workOf(database, account);
  if (bothClocks) await pass('logical-clocks', 100, 'timed');
  await pass('logical-clocks', 101, 'from_memory');
  await pass('raft-election', 1, 'timed');
  const attemptId = await pass('idempotent-payments', 1, 'timed');
  return submit({ kind: 'argument', kata: 'idempotent-payments', attemptId, words: 60, text: { argument } });
}

/** All five requirements, except the timed pass of logical clocks. */
export async function meetAllButOnePass(database: PrismaClient, account: TestAccount): Promise<void> {
  const { storeAttempt, submit, selfAssess } = workOf(database, account);
  const write = async (written: Written) => selfAssess(await submit(written));
  await selfAssess(await passCodingKatas(database, account, { bothClocks: false }));
  for (const [index, incident] of ['roblox-2021-10-28', 'github-2018-10-21'].entries()) {
    const kata = 'outage-postmortem';
    const text = { incident, answers: Array<string>(6).fill('An answer.'), quotation: 'A line.', concepts: [] };
    const attemptId = await storeAttempt(kata, index + 1, 'timed', incident);
    await write({ kind: 'analysis', kata, incident, attemptId, words: 640, text });
  }
  for (const kata of requiredKatas)
    await write({ kind: 'explanation', kata, words: 5, text: { sentence: `What ${kata} comes down to.` } });
}
