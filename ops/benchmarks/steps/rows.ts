/** The visitor's work, written straight to the database. */
import { randomUUID } from 'node:crypto';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { Visit } from './visit.ts';

const language = 'typescript';

/** Opens a practice attempt, with a draft if there is a `source`. Returns its id. */
export async function openAttempt(
  { site, accountId }: Visit,
  kata: string,
  source?: Uint8Array<ArrayBuffer>,
): Promise<string> {
  const now = new Date();
  const drafts = source && { create: { revision: 1, tab: randomUUID(), language, source, savedAt: now } };
  const data = { accountId, kata, mode: 'practice', number: 1, startedAt: now, contentHash: '', drafts } as const;
  return (await site.database.attempt.create({ data })).id;
}

/** Adds an empty submission with this verdict. Returns its id. */
export async function addJudged(
  { site, accountId }: Visit,
  attempt: { attemptId: string; kata: string },
  verdict: Verdict,
): Promise<string> {
  const data = { accountId, ...attempt, language, source: new Uint8Array(), state: 'done', verdict } as const;
  return (await site.database.submission.create({ data })).id;
}
