/**
 * Ends an attempt, and submits its saved but unsubmitted work. The site does so if the learner ends the attempt, and a
 * worker if time runs out. A timely save that comes after the worker submits once more.
 */
import { proseLeft, type ProseLeft } from '#content/attempt/prose-left.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Obstacle } from '#contract/attempt/attempt.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { readLanguages } from '#domain/attempt/exam-languages.ts';
import { decodeProse } from '#domain/attempt/stored-prose.ts';
import { readKata } from '#domain/kata/own-rows.ts';
import { tell } from '#domain/queue.ts';
import type { Attempt, AttemptEnd, Draft, Prisma } from '#prisma/generated/client.ts';
import { withinLimits, submitWriting } from '../writing/submit.ts';
import { readCodeLeft, submitCodeLeft, type Sender } from './code-left.ts';

type Transaction = Prisma.TransactionClient;

/** Call it with the attempt's row locked. It submits nothing. */
export async function endAttempt(transaction: Transaction, id: string, end: AttemptEnd, endedAt: Date): Promise<void> {
  await transaction.attempt.update({ where: { id }, data: { endedAt, end } });
  await tell(transaction, { kind: 'attempt', id });
}

export interface Ending extends Sender {
  /** Nothing stops a deadline, so only a learner needs this. */
  despite?: Obstacle | undefined;
  /** The last moment that is in time. Later drafts and submissions are ignored. */
  upTo: Date;
}

export type SubmittedRest =
  /**
   * The ids of the last new submission and of the writing, each null if nothing was left. `refused` says why the prose
   * could not be stored even unfinished; the draft still holds it.
   */
  | { kind: 'handed-in'; submission: string | null; writing: string | null; refused: string | null }
  /** The learner's prose is not complete yet, or their code is too large, so nothing was submitted. */
  | { kind: 'incomplete'; message: string };

const oversizedWords = `Your code is over the ${sourceLimitBytes / 1024} KiB limit, so nothing was submitted. Shorten it and try again.`;

/** Call it with the attempt's row locked in `transaction`. Submits nothing if the kata has left the catalogue. */
export async function submitRest(transaction: Transaction, attempt: Attempt, ending: Ending): Promise<SubmittedRest> {
  const kata = await readKata(transaction, attempt);
  if (kata === undefined) return { kind: 'handed-in', submission: null, writing: null, refused: null };
  const { upTo } = ending;
  const languages = await readLanguages(transaction, attempt, kata);
  const language = attempt.examCohortId === null ? undefined : { in: [...languages] };
  const draft = await transaction.draft.findFirst({
    where: { attemptId: attempt.id, language, savedAt: { lte: upTo } },
    orderBy: { revision: 'desc' },
  });
  // A draft may hold more code than a submission. Unless its learner can shorten it, the last one that fits stands in.
  const isOversized = draft !== null && draft.source.byteLength > sourceLimitBytes;
  if (isOversized && ending.by === 'learner' && ending.despite !== 'anything')
    return { kind: 'incomplete', message: oversizedWords };
  // Prose goes first: if it is refused, nothing has been written yet.
  const prose = draft && (await readProseLeft(transaction, kata, draft, upTo));
  const written = prose && (await submitProse(transaction, attempt, prose, ending));
  // An exam's points need no argument, so an unfinished one just stays in its draft.
  if (ending.by === 'learner' && !ending.despite && attempt.examCohortId === null) {
    if (written?.kind === 'incomplete') return { kind: 'incomplete', message: written.lacks.join(' ') };
    if (written?.kind === 'refused') return { kind: 'incomplete', message: written.message };
  }
  const code = await readCodeLeft(transaction, attempt, languages, upTo);
  return {
    kind: 'handed-in',
    submission: await submitCodeLeft(transaction, attempt, code, ending),
    writing: written?.kind === 'accepted' ? written.id : null,
    refused: written?.kind === 'refused' ? written.message : null,
  };
}

/** Whether ending the attempt at `at` would send code to the judge. */
export async function leavesCode(transaction: Transaction, attempt: Attempt, kata: Kata, at: Date): Promise<boolean> {
  const left = await readCodeLeft(transaction, attempt, await readLanguages(transaction, attempt, kata), at);
  return left.some(({ last, lastRun }) => last ?? lastRun);
}

async function readProseLeft(
  transaction: Transaction,
  kata: Kata,
  { attemptId, prose, savedAt }: Draft,
  upTo: Date,
): Promise<ProseLeft | null> {
  if (prose === null) return null;
  const writing = await transaction.writing.findFirst({
    where: { attemptId, by: 'learner', createdAt: { lte: upTo } },
    orderBy: { createdAt: 'desc' },
  });
  return proseLeft(kata, {
    draft: { prose: decodeProse(prose), savedAt },
    writing: writing && { prose: decodeProse(writing.text), createdAt: writing.createdAt },
  });
}

function submitProse(
  transaction: Transaction,
  { id, accountId, kata, incident }: Attempt,
  { kind, prose }: ProseLeft,
  { by, despite, at }: Ending,
) {
  const fitted = by === 'deadline' || despite ? withinLimits(prose) : prose;
  // An analysis is about the incident chosen at the start, even if the draft names another.
  const text = kind === 'analysis' ? { ...fitted, incident } : fitted;
  return submitWriting(transaction, { accountId, kind, kata, incident, attemptId: id, by, prose: text, at });
}
