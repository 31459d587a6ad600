/** Sends an attempt's saved code to the judge at its end, in each language that the learner wrote in. */
import { codeLeft, isKnownBroken, type CodeLeft } from '#content/attempt/code-left.ts';
import { unsavedMsMax } from '#contract/attempt/draft.ts';
import type { Language } from '#contract/language/languages.ts';
import { encodeText } from '#contract/text/codec.ts';
import type { Attempt, Prisma, SubmittedBy } from '#prisma/generated/client.ts';
import { queueJob } from '../queue.ts';
import { readSavedCode } from './saved-code.ts';

type Transaction = Prisma.TransactionClient;

export type LeftIn = CodeLeft & { language: Language };

/** Who ended the attempt, and the submission time to record. */
export interface Sender {
  by: SubmittedBy;
  at: Date;
}

/** Call it with the attempt's row locked. The language that the learner last wrote in comes last. */
export async function readCodeLeft(
  transaction: Transaction,
  attempt: Attempt,
  languages: readonly Language[],
  upTo: Date,
): Promise<LeftIn[]> {
  // A verdict that came between our read and `submitCodeLeft` would miss its fallback.
  await transaction.$executeRaw`
    select from "Submission" where "attemptId" = ${attempt.id}::uuid and state <> 'done' for no key update`;
  const used = await transaction.$queryRaw<{ language: Language }[]>`
    select language from (
      select "attemptId", language, revision from "Draft" where "savedAt" <= ${upTo}
      union all select "attemptId", language, revision from "SpareDraft") as draft
    where "attemptId" = ${attempt.id}::uuid and language = any(${[...languages]}::text[])
    group by language order by max(revision)`;
  const left: LeftIn[] = [];
  for (const { language } of used) {
    // The last draft nearly always decides, and a whole hall ends at once.
    const last = await readSavedCode(transaction, attempt, { language, upTo, count: 1 });
    const decides = last.versions[0] !== undefined && !isKnownBroken(last.versions[0]);
    left.push({
      language,
      ...codeLeft(decides ? last : await readSavedCode(transaction, attempt, { language, upTo })),
    });
  }
  return left;
}

/** Returns the id of the last new submission, or null if there is none. */
export async function submitCodeLeft(
  transaction: Transaction,
  attempt: Attempt,
  left: readonly LeftIn[],
  sender: Sender,
): Promise<string | null> {
  const fallbackAt = sender.at;
  let id: string | null = null;
  for (const { language, last, lastRun, awaited } of left) {
    if (awaited) await transaction.submission.updateMany({ where: { id: awaited }, data: { fallbackAt } });
    if (lastRun) id = await submitDraft(transaction, attempt, { language, source: lastRun }, sender);
    if (last) id = await submitDraft(transaction, attempt, { language, source: last, fallbackAt }, sender);
  }
  return id;
}

export async function submitDraft(
  transaction: Transaction,
  { id: attemptId, accountId, kata }: Attempt,
  code: { language: Language; source: string; fallbackAt?: Date },
  { by, at }: Sender,
): Promise<string> {
  // This text is a draft, so it arrived when that draft did, and submitting it pastes nothing.
  const work = { ...code, source: encodeText(code.source), unsavedMs: unsavedMsMax };
  const { id } = await transaction.submission.create({
    data: { accountId, kata, attemptId, by, ...work, atEnd: true, createdAt: at },
    select: { id: true },
  });
  await queueJob(transaction, { kind: 'submission', id });
  return id;
}
