/**
 * Ends an attempt, and submits its saved but unsubmitted work. The site does so if the learner ends the attempt, and a
 * worker if time runs out. A timely save that comes after the worker submits once more.
 */
import { proseLeft, type ProseLeft } from '#content/attempt/prose-left.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { argumentLeastWords } from '#content/prose/argument.ts';
import { closesAt, graceMs, settleMs, type Obstacle } from '#contract/attempt/attempt.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { refused, type Refused } from '#contract/text/refused.ts';
import { readLanguages } from '#domain/attempt/exam-languages.ts';
import { inTime } from '#domain/attempt/state.ts';
import { decodeProse } from '#domain/attempt/stored-prose.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { readKata } from '#domain/kata/own-rows.ts';
import { tell } from '#domain/queue.ts';
import type { Attempt, AttemptEnd, Draft, Prisma } from '#prisma/generated/client.ts';
import type { Unrestricted } from '../access/reader.ts';
import { withinLimits, submitWriting } from '../writing/submit.ts';
import { readCodeLeft, submitCodeLeft, type Sender } from './code-left.ts';

type Transaction = Prisma.TransactionClient;

/** Call it with the attempt's row locked. It submits nothing. */
export async function endAttempt(
  transaction: Transaction,
  id: string,
  end: AttemptEnd,
  endedAt: Date,
): Promise<Attempt> {
  const ended = await transaction.attempt.update({ where: { id }, data: { endedAt, end } });
  await tell(transaction, { kind: 'attempt', id });
  return ended;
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
  const draft = await selectLastDraft(
    transaction,
    attempt,
    upTo,
    attempt.examCohortId === null ? undefined : languages,
  );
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

/** The highest revision that was saved by `upTo`, in one of `languages` if they are given. */
const selectLastDraft = (transaction: Transaction, { id }: Attempt, upTo: Date, languages?: readonly string[]) =>
  transaction.draft.findFirst({
    where: { attemptId: id, language: languages && { in: [...languages] }, savedAt: { lte: upTo } },
    orderBy: { revision: 'desc' },
  });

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

export interface EndChoice {
  as: 'handed-in' | 'abandoned';
  despite?: Obstacle | undefined;
}

/** `submission` and `writing` are the ids of what the call submitted, or null if nothing was left to submit. */
export type Ended<Row = Attempt> =
  | { kind: 'ended'; attempt: Row; submission: string | null; writing: string | null }
  | Refused;

/**
 * Submits the remaining work, or gives up. An ended attempt stays as it is, so a second click does no harm. Call it under
 * the attempt's lock, which a new submission and a regrade's pass also take.
 */
export async function endByLearner(
  transaction: Transaction,
  attempt: Attempt,
  choice: EndChoice,
  at: Date,
): Promise<Ended> {
  const { id } = attempt;
  const unchanged = { kind: 'ended' as const, attempt, submission: null, writing: null };
  if (attempt.endedAt !== null) return unchanged;
  if (!inTime(attempt, at)) return refused('Time is up. Your saved work is being submitted.');
  if (choice.as === 'abandoned')
    return (
      (await refusalToGiveUp(transaction, attempt)) ?? {
        ...unchanged,
        attempt: await endAttempt(transaction, id, 'abandoned', at),
      }
    );
  const refusal = choice.despite ? null : await refusalWithoutArgument(transaction, attempt, at);
  if (refusal !== null) return refusal;
  // An exam can't be repeated, so its learner must shorten code that is too large.
  const despite = attempt.examCohortId === null ? choice.despite : undefined;
  const rest = await submitRest(transaction, attempt, { by: 'learner', despite, at, upTo: at });
  if (rest.kind === 'incomplete') return refused(rest.message);
  const isAnalysis = publicKatas.find(attempt.kata)?.prose === 'analysis';
  if (isAnalysis && (await transaction.writing.count({ where: { attemptId: id } })) === 0)
    return refused('There’s nothing to submit yet. Write something first.');
  const { submission, writing } = rest;
  return { kind: 'ended', attempt: await endAttempt(transaction, id, 'handed_in', at), submission, writing };
}

/** A pass is final. Nothing counts in a given-up attempt, so it must never come to hold one. */
async function refusalToGiveUp(transaction: Transaction, attempt: Attempt): Promise<Refused | null> {
  // A pass in practice is kept however the attempt ends.
  if (attempt.mode === 'practice') return null;
  if (attempt.examCohortId !== null) return refused('You can’t give up an exam. Choose Finish to end it.');
  const atRisk = await selectPassAtRisk(transaction, attempt);
  if (atRisk === 'pass')
    return refused('This attempt has passed, so you can’t give it up. Reload the page, then choose Finish.');
  return atRisk && refused('A submission is still being judged, and may pass. Wait for its verdict, then try again.');
}

/** If a kata asks for an argument, a timed pass counts only with one from the same attempt. An exam's points need none. */
async function refusalWithoutArgument(transaction: Transaction, attempt: Attempt, at: Date): Promise<Refused | null> {
  const kata = publicKatas.find(attempt.kata);
  if (attempt.mode === 'practice' || attempt.examCohortId !== null || kata?.prose !== 'argument') return null;
  const draft = await selectLastDraft(transaction, attempt, at);
  const argument = decodeProse(draft?.prose ?? null)?.['argument'];
  // `submitRest` refuses an argument that is too short, but skips a blank one.
  if (typeof argument === 'string' && argument.trim() !== '') return null;
  const advice = `Write an argument of at least ${argumentLeastWords} words first.`;
  const atRisk = await selectPassAtRisk(transaction, attempt);
  if (atRisk === 'pass') return refused(`The standard needs an argument with your pass. ${advice}`);
  if (atRisk === 'awaited-verdict')
    return refused(`A submission is still being judged, and the standard needs an argument with a pass. ${advice}`);
  const left = await readCodeLeft(transaction, attempt, kata.languages, at);
  return left.some(({ last, lastRun }) => last ?? lastRun)
    ? refused(`Your code may pass, and the standard needs an argument with a pass. ${advice}`)
    : null;
}

/**
 * What ending the wrong way could throw away: a pass, or a submission that may turn out to be one. One statement reads
 * both, so a verdict that arrives meanwhile is seen as one or the other.
 */
async function selectPassAtRisk(transaction: Transaction, { id }: Attempt): Promise<'pass' | 'awaited-verdict' | null> {
  const rows = await transaction.submission.findMany({
    where: { attemptId: id, OR: [{ outcome: 'passed' }, { state: { not: 'done' } }, { rejudgeAt: { not: null } }] },
    select: { outcome: true },
  });
  if (rows.length === 0) return null;
  return rows.some(({ outcome }) => outcome === 'passed') ? 'pass' : 'awaited-verdict';
}

export type Expiry =
  /** `submission` and `writing` are the ids of what was submitted, or null if there was nothing left to submit. */
  | { kind: 'expired'; submission: string | null; writing: string | null }
  /** Extra time was granted meanwhile. */
  | { kind: 'not-yet'; closesAt: Date }
  /** Another worker or a request holds the attempt, or a row that its end needs. The next sweep tries again. */
  | { kind: 'busy' }
  /** The attempt has already ended, is untimed, or does not exist. */
  | { kind: 'nothing-to-do' };

export interface Timekeeper {
  /** The same clock that the site used to start the attempt. */
  now(): Date;
  log(line: string): void;
}

/** Ends the attempt as of its deadline, with the last draft that was saved in time. */
export async function expireIfDue(transaction: Transaction, id: string, { now, log }: Timekeeper): Promise<Expiry> {
  // Without waiting, so that workers share a hall's deadlines, and a frozen one holds up only the attempt it has.
  const [locked] = await transaction.$queryRaw<{ at: Date }[]>`
    select now() as at from "Attempt" where id = ${id}::uuid for update skip locked`;
  const attempt = await transaction.attempt.findUnique({ where: { id } });
  const upTo = closesAt(attempt?.deadlineAt ?? null);
  if (attempt === null || attempt.endedAt !== null || attempt.deadlineAt === null || upTo === null)
    return { kind: 'nothing-to-do' };
  if (locked === undefined) return { kind: 'busy' };
  if (now() <= upTo || locked.at <= upTo) return { kind: 'not-yet', closesAt: upTo };
  const { deadlineAt } = attempt;
  const rest = await submitRest(transaction, attempt, { by: 'deadline', at: deadlineAt, upTo });
  if (rest.kind === 'incomplete')
    throw new Error(`written work should be accepted as is at the deadline, but was refused: ${rest.message}`);
  if (rest.refused !== null) log(`worker: attempt ${id}: written work left as a draft: ${rest.refused}`);
  await endAttempt(transaction, id, 'expired', deadlineAt);
  return { kind: 'expired', submission: rest.submission, writing: rest.writing };
}

/** Oldest first. The database's clock must agree, so that a worker whose clock runs ahead ends no attempt early. */
export const listOverdue = ({ database }: Unrestricted, at: Date): Promise<{ id: string }[]> =>
  database.$queryRaw`
    select id from "Attempt"
    where "endedAt" is null
      and "deadlineAt" <= least(now(), ${at}::timestamptz) - ${graceMs + settleMs}::int * interval '1 ms'
    order by "deadlineAt", id`;
