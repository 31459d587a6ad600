/** Submits prose: at the end of an attempt, at a deadline, or again after a review returned it. */
import { countClaims, meetsBar } from '#content/katas/outage-postmortem/claims.ts';
import { leastWordsForReview } from '#content/katas/outage-postmortem/findings.ts';
import { isNearCopy } from '#content/katas/outage-postmortem/near-copy.ts';
import { personalSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { fieldLimits, type Analysis } from '#content/katas/outage-postmortem/structure.ts';
import { argumentLimit } from '#content/prose/argument.ts';
import { cutToLimit } from '#content/prose/cut-to-limit.ts';
import { isStandingReturn } from '#content/standing/cohort-count.ts';
import type { Prose } from '#contract/attempt/draft.ts';
import { findRubric } from '#domain/writing/rubric-of.ts';
import { decodeAnalysis, decodeWriting, encodeWriting, parseText, type WritingKind } from '#domain/writing/texts.ts';
import type { Attempt, Miss, Prisma, Writing } from '#prisma/generated/client.ts';
import { viewerReader } from '../access/reader.ts';
import { listSeenKeys } from './seen-keys.ts';

type Transaction = Prisma.TransactionClient;

export type SentWriting = {
  accountId: string;
  kind: WritingKind;
  kata: string;
  incident: string | null;
  /** Null only for an explanation. */
  attemptId: string | null;
  by: 'learner' | 'deadline';
  /** Unchecked input from a draft or a browser. */
  prose: unknown;
  at: Date;
};

export type WritingResult =
  | { kind: 'accepted'; id: string; complete: boolean }
  /**
   * It failed the structural checks, so nothing was submitted and the writer continues. Never returned if the deadline
   * submits.
   */
  | { kind: 'incomplete'; lacks: string[] }
  | { kind: 'refused'; message: string };

const copyRefusal =
  'This is nearly the same text as your analysis of another incident. Answer from this incident’s report, then submit it again.';

/**
 * Writes the row as part of `transaction`. A learner's submission must be complete. A deadline's submission is kept as
 * it is. The row's `complete` says whether it goes to review, which an analysis of enough words does whatever it lacks.
 */
export async function submitWriting(
  transaction: Transaction,
  { prose, ...given }: SentWriting,
): Promise<WritingResult> {
  const attempt =
    given.kind === 'analysis' && given.attemptId !== null
      ? await transaction.attempt.findUnique({ where: { id: given.attemptId } })
      : null;
  const parsed = parseText(given.kind, prose, { inPractice: attempt?.mode === 'practice' });
  if (parsed.kind === 'refused') return parsed;
  const { text, words, lacks } = parsed;
  if (text.kind === 'analysis' && text.analysis.incident !== given.incident)
    return { kind: 'refused', message: 'This analysis doesn’t match the attempt’s incident.' };
  if (!parsed.complete && given.by === 'learner') return { kind: 'incomplete', lacks };
  if (text.kind === 'argument' && given.by === 'learner' && (await repeatsReturned(transaction, given, text.argument)))
    return {
      kind: 'refused',
      message: 'An instructor has asked for another try at this same argument. Revise it, then submit it again.',
    };
  const complete = parsed.complete || (text.kind === 'analysis' && words >= leastWordsForReview);
  const { kind, accountId, kata, incident, attemptId, by, at } = given;
  let miss: Writing['miss'] = null;
  if (text.kind === 'analysis' && attempt && !attempt.beforeClaims && complete) {
    const isCopy = await copiesAnother(transaction, accountId, text.analysis);
    if (isCopy && by === 'learner') return { kind: 'refused', message: copyRefusal };
    miss = isCopy ? 'copy' : await findMiss(transaction, attempt, text.analysis, by);
  }
  const data = {
    accountId,
    kind,
    kata,
    incident,
    attemptId,
    by,
    text: encodeWriting(text),
    words,
    complete,
    miss,
    createdAt: at,
  };
  const { id } = await (by === 'deadline' ? writeAtDeadline : addRow)(transaction, data);
  return { kind: 'accepted', id, complete };
}

/**
 * Whether an argument has the words of a returned version in its own attempt, or of a cohort's standing return in another.
 * A new argument earns points without a review, so a returned one must not pass for new.
 */
async function repeatsReturned(
  transaction: Transaction,
  { accountId, kata, attemptId }: Pick<Writing, 'accountId' | 'kata' | 'attemptId'>,
  argument: string,
): Promise<boolean> {
  const returned = await transaction.writing.findMany({
    where: { accountId, kata, kind: 'argument', reviews: { some: { outcome: 'returned', selfAssessed: false } } },
    include: {
      reviews: { select: { outcome: true, cohortIds: true }, orderBy: [{ createdAt: 'asc' }, { id: 'asc' }] },
    },
  });
  const letters = bareLetters(argument);
  return returned
    .filter(
      (row) =>
        row.attemptId === attemptId ||
        row.reviews.some((review) => isStandingReturn(review, row.reviews, review.cohortIds)),
    )
    .map(({ text }) => decodeWriting('argument', text))
    .some((text) => text.kind === 'argument' && bareLetters(text.argument) === letters);
}

/** Spacing, case and punctuation make no new argument. A sign may: `<` is not `<=`. */
const bareLetters = (text: string): string =>
  text
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/[\s\p{P}\p{C}]/gu, '');

/** Limits the work of one submission. */
const comparedMax = 100;

/** Whether an analysis is nearly one of its writer's latest analyses of another outage. */
async function copiesAnother(transaction: Transaction, accountId: string, analysis: Analysis): Promise<boolean> {
  const { incident } = analysis;
  const personal = await transaction.ownIncident.findMany({ where: { accountId }, select: { id: true, sameAs: true } });
  const twins = personal
    .map(({ id, sameAs }) => (sameAs === null ? [] : [personalSlug(id), sameAs]))
    .filter((pair) => pair.includes(incident));
  const rows = await transaction.writing.findMany({
    where: { accountId, kind: 'analysis', complete: true, incident: { notIn: [incident, ...twins.flat()] } },
    select: { text: true, miss: true },
    orderBy: { createdAt: 'desc' },
    take: comparedMax,
  });
  // A copy must not keep its original from being revised.
  const originals = rows.filter(({ miss }) => miss !== 'copy').map(({ text }) => decodeAnalysis(text));
  return isNearCopy(analysis, originals);
}

/** Why only a reviewer can accept an analysis. Null in practice, where a learner may go on until the claims hold. */
async function findMiss(
  transaction: Transaction,
  { id, accountId, kata, mode }: Attempt,
  { incident, claims = [] }: Analysis,
  by: Writing['by'],
): Promise<Miss | null> {
  if (mode === 'practice') return null;
  // A revision follows a version that had no miss, or an instructor's return, which waives it. A deadline's second
  // submission, after a slow save, is no revision.
  if (by === 'learner' && (await transaction.writing.count({ where: { attemptId: id, complete: true } })) > 0)
    return null;
  const keys = findRubric({ kind: 'analysis', kata, incident })?.keys;
  if (keys === undefined) return null;
  if (!meetsBar(countClaims(claims, keys))) return 'claims';
  const writer = viewerReader(transaction, { id: accountId, operator: false });
  return (await listSeenKeys(writer, id)).includes(incident) ? 'seen' : null;
}

type NewRow = Omit<Writing, 'id'>;

const addRow = (transaction: Transaction, data: NewRow): Promise<{ id: string }> =>
  transaction.writing.create({ data, select: { id: true } });

/**
 * After a slow save, a deadline submits twice. The newer text takes the older one's place, which would otherwise await
 * review for ever. A reviewed text never changes, so the newer one then follows it as the next version. An unfinished
 * text stays in its draft if the older one is finished, because that may already have earned points.
 */
async function writeAtDeadline(transaction: Transaction, data: NewRow): Promise<{ id: string }> {
  // A review takes the same lock.
  const [older] = await transaction.$queryRaw<Pick<Writing, 'id' | 'text' | 'complete' | 'createdAt'>[]>`
    select id, text, complete, "createdAt" from "Writing" where "attemptId" = ${data.attemptId}::uuid and by = 'deadline'
    order by "createdAt" desc limit 1 for update`;
  if (older === undefined) return addRow(transaction, data);
  if (Buffer.compare(older.text, data.text) === 0 || (older.complete && !data.complete)) return older;
  const { id, createdAt } = older;
  return (await transaction.review.count({ where: { writingId: id } })) === 0
    ? transaction.writing.update({ where: { id }, data: { ...data, createdAt }, select: { id: true } })
    : addRow(transaction, { ...data, createdAt: new Date(createdAt.getTime() + 1) });
}

const limits = { answers: fieldLimits.answer, quotation: fieldLimits.quotation, argument: argumentLimit };

/** Fits a draft's prose to its limits at the deadline, so that one long field cannot void the rest. */
export function withinLimits(prose: Prose): Prose {
  const fitted = { ...prose };
  for (const [field, limit] of Object.entries(limits)) {
    const value = prose[field];
    if (typeof value === 'string') fitted[field] = cutToLimit(value, limit);
    else if (value) fitted[field] = value.map((text) => cutToLimit(text, limit));
  }
  return fitted;
}
