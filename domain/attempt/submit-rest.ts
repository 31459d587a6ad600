/**
 * Submits saved but unsubmitted work when an attempt ends. The site calls this if the learner ends the attempt, and a
 * worker if time runs out. A timely save that comes after the worker calls it once more.
 */
import { leftToSubmit, type LeftToSubmit } from '#content/attempt/left-to-submit.ts';
import { findKata } from '#content/catalogue.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { closesAt, type Obstacle } from '#contract/attempt/attempt.ts';
import { unsavedMsMax } from '#contract/attempt/draft.ts';
import type { Job } from '#contract/job/queue.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { languageSchema } from '#contract/language/languages.ts';
import { decodeText, encodeText, byteLength } from '#contract/text/codec.ts';
import type { Attempt, Prisma, Submission } from '#prisma/generated/client.ts';
import { withinLimits, submitWriting } from '../writing/submit.ts';
import { readLanguages } from './exam-languages.ts';
import { modeOf } from './mode.ts';
import { decodeProse } from './stored-prose.ts';
import { isFormerStarter, untouched } from './untouched.ts';

type Transaction = Prisma.TransactionClient;

export interface Ending {
  by: 'learner' | 'deadline';
  /** Nothing stops a deadline, so only a learner needs this. */
  despite?: Obstacle | undefined;
  /** The submission time to record. */
  at: Date;
  /** The last moment that is in time. Later drafts and submissions are ignored. */
  upTo: Date;
  /** Puts the job into the queue as part of the transaction. */
  enqueue(transaction: Transaction, job: Job): Promise<void>;
}

export type SubmittedRest =
  /**
   * The ids of the new submission and writing, each null if nothing was left. `refused` says why the prose could not be
   * stored even unfinished; the draft still holds it.
   */
  | { kind: 'handed-in'; submission: string | null; writing: string | null; refused: string | null }
  /** The learner's prose is not complete yet, or their code is too large, so nothing was submitted. */
  | { kind: 'incomplete'; message: string };

const oversizedWords = `Your code is over the ${sourceLimitBytes / 1024} KiB limit, so nothing was submitted. Shorten it and try again.`;

/** Call it with the attempt's row locked in `transaction`. Submits nothing if the kata has left the catalogue. */
export async function submitRest(transaction: Transaction, attempt: Attempt, ending: Ending): Promise<SubmittedRest> {
  const kata = findKata(attempt.kata);
  const left = kata ? await whatIsLeft(transaction, attempt, kata, ending.upTo) : { code: null, prose: null };
  // A draft may hold more code than a submission, and the judge would only reject it.
  if (kata && left.code && byteLength(left.code.source) > sourceLimitBytes) {
    if (ending.by === 'learner' && ending.despite !== 'anything')
      return { kind: 'incomplete', message: oversizedWords };
    const revision = await lastFittingRevision(transaction, attempt.id, ending.upTo);
    left.code = (await whatIsLeft(transaction, attempt, kata, ending.upTo, revision)).code;
  }
  // Prose goes first: if it is refused, nothing has been written yet.
  const written = left.prose === null ? null : await submitProse(transaction, attempt, left.prose, ending);
  // An exam's points need no argument, so an unfinished one just stays in its draft.
  if (ending.by === 'learner' && !ending.despite && attempt.examCohortId === null) {
    if (written?.kind === 'incomplete') return { kind: 'incomplete', message: written.lacks.join(' ') };
    if (written?.kind === 'refused') return { kind: 'incomplete', message: written.message };
  }
  return {
    kind: 'handed-in',
    submission: left.code === null ? null : await submitCode(transaction, attempt, left.code, ending),
    writing: written?.kind === 'accepted' ? written.id : null,
    refused: written?.kind === 'refused' ? written.message : null,
  };
}

/** Whether ending the attempt at `at` would send code to the judge. */
export const leavesCode = async (transaction: Transaction, attempt: Attempt, kata: Kata, at: Date): Promise<boolean> =>
  (await whatIsLeft(transaction, attempt, kata, at)).code !== null;

/** The last revision saved by `upTo` that can be submitted, or 0 if there is none. */
async function lastFittingRevision(transaction: Transaction, attemptId: string, upTo: Date): Promise<number> {
  const [row] = await transaction.$queryRaw<{ revision: number | null }[]>`
    select max(revision) as revision from "Draft"
    where "attemptId" = ${attemptId}::uuid and "savedAt" <= ${upTo} and octet_length(source) <= ${sourceLimitBytes}`;
  return row?.revision ?? 0;
}

/** Looks at the last draft, or at `revision` if it is given. */
async function whatIsLeft(
  transaction: Transaction,
  attempt: Attempt,
  kata: Kata,
  upTo: Date,
  revision?: number,
): Promise<LeftToSubmit> {
  const attemptId = attempt.id;
  const isExam = attempt.examCohortId !== null;
  const language = isExam ? { in: [...(await readLanguages(transaction, attempt, kata))] } : undefined;
  const draft = await transaction.draft.findFirst({
    where: { attemptId, revision, language, savedAt: { lte: upTo } },
    orderBy: { revision: 'desc' },
  });
  if (draft === null) return { code: null, prose: null };
  const inTime = { attemptId, by: 'learner' as const, createdAt: { lte: upTo } };
  const newestFirst = { createdAt: 'desc' as const };
  // A verdict is large, and not needed here.
  const select = { language: true, source: true, createdAt: true };
  // Code from the API was written elsewhere, so it counts only if it equals the draft.
  const isOfDraft = [{ requestKey: null }, { source: draft.source }];
  const submission = await transaction.submission.findFirst({
    where: { ...inTime, OR: isOfDraft },
    orderBy: newestFirst,
    select,
  });
  // These all carry the deadline's time, so only their ids tell their order.
  const byDeadline =
    attempt.endedAt !== null || isExam
      ? await transaction.submission.findFirst({
          where: { attemptId, by: 'deadline' },
          orderBy: { id: 'desc' },
          select,
        })
      : null;
  // A reopened exam has had a deadline before, and its learner may have submitted since.
  const isOutdated = isExam && byDeadline && submission && submission.createdAt > closesAt(byDeadline.createdAt)!;
  const writing = draft.prose && (await transaction.writing.findFirst({ where: inTime, orderBy: newestFirst }));
  const left = leftToSubmit(kata, {
    draft: {
      language: languageSchema.nullable().parse(draft.language),
      source: decodeText(draft.source),
      prose: decodeProse(draft.prose),
      savedAt: draft.savedAt,
    },
    submission: submission && codeOf(submission),
    byDeadline: byDeadline && !isOutdated ? codeOf(byDeadline) : null,
    writing: writing && { prose: decodeProse(writing.text), createdAt: writing.createdAt },
    untouched: untouched(modeOf(attempt.mode), await readKataTexts(kata.slug)),
  });
  return left.code !== null && isFormerStarter(left.code.source) ? { ...left, code: null } : left;
}

const codeOf = ({ language, source, createdAt }: Pick<Submission, 'language' | 'source' | 'createdAt'>) => ({
  language: languageSchema.parse(language),
  source: decodeText(source),
  createdAt,
});

function submitProse(
  transaction: Transaction,
  { id, accountId, kata, incident }: Attempt,
  { kind, prose }: NonNullable<LeftToSubmit['prose']>,
  { by, despite, at }: Ending,
) {
  const fitted = by === 'deadline' || despite ? withinLimits(prose) : prose;
  // An analysis is about the incident chosen at the start, even if the draft names another.
  const text = kind === 'analysis' ? { ...fitted, incident } : fitted;
  return submitWriting(transaction, { accountId, kind, kata, incident, attemptId: id, by, prose: text, at });
}

async function submitCode(
  transaction: Transaction,
  attempt: Attempt,
  { language, source }: NonNullable<LeftToSubmit['code']>,
  { by, at, enqueue }: Ending,
): Promise<string> {
  const { id: attemptId, accountId, kata } = attempt;
  // This text is a draft, so it arrived when that draft did, and submitting it pastes nothing.
  const work = { language, source: encodeText(source), unsavedMs: unsavedMsMax };
  const { id } = await transaction.submission.create({
    data: { accountId, kata, attemptId, by, ...work, createdAt: at },
    select: { id: true },
  });
  await enqueue(transaction, { kind: 'submission', id });
  return id;
}
