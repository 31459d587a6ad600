/**
 * Submits prose: at the end of an attempt, at a deadline, or again after a review returned it.
 */
import { leastWordsForReview } from '#content/katas/outage-postmortem/findings.ts';
import { fieldLimits } from '#content/katas/outage-postmortem/structure.ts';
import { argumentLimit } from '#content/prose/argument.ts';
import { cutToLimit } from '#content/prose/cut-to-limit.ts';
import type { Prose } from '#contract/attempt/draft.ts';
import { parseText, encodeWriting, type WritingKind } from '#domain/writing/texts.ts';
import type { Prisma, Writing } from '#prisma/generated/client.ts';
import { copiesAnother, missOf } from './miss.ts';
import { repeatsReturned } from './repeats-returned.ts';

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
  transaction: Prisma.TransactionClient,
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
    miss = isCopy ? 'copy' : await missOf(transaction, attempt, text.analysis, by);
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

type NewRow = Omit<Writing, 'id'>;

const addRow = (transaction: Prisma.TransactionClient, data: NewRow): Promise<{ id: string }> =>
  transaction.writing.create({ data, select: { id: true } });

/**
 * After a slow save, a deadline submits twice. The newer text takes the older one's place, which would otherwise await
 * review for ever. A reviewed text never changes, so the newer one then follows it as the next version. An unfinished
 * text stays in its draft if the older one is finished, because that may already have earned points.
 */
async function writeAtDeadline(transaction: Prisma.TransactionClient, data: NewRow): Promise<{ id: string }> {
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
