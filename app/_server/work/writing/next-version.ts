/**
 * Prose written outside an attempt: an explanation, or the answer to a return. Finds out which text comes next, and
 * whether it can still be edited.
 */
import type { ExplanationTask } from '#content/kata-definition/kata.ts';
import { standaloneName, type StandaloneText } from '#contract/attempt/draft.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { detailsOf, withMiss, withReviews, writersState, type WritingState } from '#domain/work/writing/state.ts';
import type { WritingKind } from '#domain/writing/texts.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { cohortsOf, idsOf, readWritersCohorts } from './text-cohorts.ts';

type Transaction = Prisma.TransactionClient;

/** What all versions of a text have in common. */
export type About = {
  accountId: string;
  kind: WritingKind;
  kata: string;
  incident: string | null;
  /** The attempt in which the first version was written; null for an explanation. */
  attemptId: string | null;
};

/** Undefined unless the kata asks for an explanation, which no own kata does. */
export const findExplanationTask = (slug: string): ExplanationTask | undefined => publicKatas.find(slug)?.explanation;

/** An explanation belongs to a learner and a kata, never to an attempt or an incident. */
export const explanationOf = (accountId: string, kata: string): About => ({
  accountId,
  kind: 'explanation',
  kata,
  incident: null,
  attemptId: null,
});

export type LatestVersion = { id: string; state: WritingState };

/** The most recently submitted version; null before the first. An unfinished one replaces no finished one. */
export async function selectLatest(transaction: Transaction, about: About): Promise<LatestVersion | null> {
  const row = await transaction.writing.findFirst({
    where: about,
    orderBy: [{ complete: 'desc' }, { createdAt: 'desc' }, { id: 'desc' }],
    omit: { text: true },
    include: withReviews,
  });
  if (row === null) return null;
  const cohorts = cohortsOf(row, await readWritersCohorts(transaction, row.accountId, [row.accountId]));
  const state = writersState(row.complete, detailsOf(row), idsOf(cohorts));
  return { id: row.id, state: withMiss(state, row.miss, cohorts.length > 0) };
}

/** The versions that replace this one, newest first. Checks no policy. */
export const listLaterVersions = (
  from: Pick<Transaction, 'writing'>,
  { accountId, kind, kata, incident, attemptId, createdAt }: About & { createdAt: Date },
) =>
  from.writing.findMany({
    where: { accountId, kind, kata, incident, attemptId, complete: true, createdAt: { gt: createdAt } },
    orderBy: { createdAt: 'desc' },
    omit: { text: true },
  });

/** Names the next version. The answer to a return is a different text from the version that was returned. */
export const nextText = (about: About, latest: LatestVersion | null): ProseText =>
  latest === null ? { kind: 'explanation', kata: about.kata } : { kind: 'again', writing: latest.id };

export type StandaloneState =
  /** A from-memory attempt of `kata` hides the text. Null if nothing can hide it. */
  | { kind: 'open'; kata: string | null }
  /** The text was submitted, or the thing that it answers no longer needs an answer. */
  | { kind: 'ended' }
  /** This writer has no such text. */
  | { kind: 'unknown' };

export type ProseText = Extract<StandaloneText, { kind: 'explanation' | 'again' }>;

/** Open only if `text` is the writer's next version: the first one, or the answer to the latest return. */
export async function selectProseState(
  transaction: Transaction,
  accountId: string,
  text: ProseText,
): Promise<StandaloneState> {
  const about = await selectAbout(transaction, accountId, text);
  if (about === null) return { kind: 'unknown' };
  const latest = await selectLatest(transaction, about);
  // A first version can be written at any time; a later one needs a return.
  const takesWork = latest === null || latest.state.kind === 'returned';
  const isNext = standaloneName(nextText(about, latest)) === standaloneName(text);
  return takesWork && isNext ? { kind: 'open', kata: about.kata } : { kind: 'ended' };
}

async function selectAbout(transaction: Transaction, accountId: string, text: ProseText): Promise<About | null> {
  if (text.kind === 'explanation')
    return findExplanationTask(text.kata) === undefined ? null : explanationOf(accountId, text.kata);
  return transaction.writing.findUnique({
    where: { id: text.writing, accountId },
    select: { accountId: true, kind: true, kata: true, incident: true, attemptId: true },
  });
}
