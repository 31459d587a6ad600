/**
 * Texts written outside an attempt: an explanation, the answer to a return, a review or a self-assessment. Each has one
 * draft, which goes once the text is submitted.
 */
import { z } from 'zod';
import type { ExplanationTask } from '#content/kata-definition/kata.ts';
import { standaloneName, type Draft, type StandaloneText } from '#contract/attempt/draft.ts';
import { decodeDraft, type StoredDraft } from '#domain/attempt/stored-draft.ts';
import { now } from '#domain/clock.ts';
import { allowed, type Decision } from '#domain/decision.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { tell } from '#domain/queue.ts';
import { maySeeOldWork, type Hiding } from '#domain/work/access/hiding.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import type { Viewer } from '#domain/work/access/reader.ts';
import { submitWriting, type WritingResult } from '#domain/work/writing/submit.ts';
import { listJudged, selectLatestVersion, selectOwnSubject, type Subject } from '#domain/work/writing/versions.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { refused, changedElsewhere, missing } from '#server/refusal.ts';
import { quotaRefusal } from '#server/requests/limit/quota.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { mayResubmit, mayReview, maySelfAssess } from './policy.ts';

type Transaction = Prisma.TransactionClient;

const draftKey = (accountId: string, text: StandaloneText) => ({ accountId, text: standaloneName(text) });

/** Undefined unless the kata asks for an explanation, which no own kata does. */
export const findExplanationTask = (slug: string): ExplanationTask | undefined => publicKatas.find(slug)?.explanation;

/** An explanation belongs to a learner and a kata, never to an attempt or an incident. */
export const explanationSubject = (kata: string): Subject => ({
  kind: 'explanation',
  kata,
  incident: null,
  attemptId: null,
});

type ProseText = Extract<StandaloneText, { kind: 'explanation' | 'again' }>;

/** Names the next version. The answer to a return is a different text from the version that was returned. */
export const nextText = (kata: string, latest: { id: string } | null): ProseText =>
  latest === null ? { kind: 'explanation', kata } : { kind: 'again', writing: latest.id };

type StandaloneState =
  /** A from-memory attempt of `kata` hides the text. Null if nothing can hide it. */
  | { kind: 'open'; kata: string | null }
  /** The text was submitted, or the thing that it answers no longer needs an answer. */
  | { kind: 'ended' }
  /** This writer has no such text. */
  | { kind: 'unknown' };

/** Whether this actor may still write `text`, whichever kind it is. */
export function selectStandaloneState(
  transaction: Transaction,
  actor: Actor,
  text: StandaloneText,
): Promise<StandaloneState> {
  return text.kind === 'explanation' || text.kind === 'again'
    ? selectProseState(asViewer(actor, transaction), text)
    : selectJudgementState(asViewer(actor, transaction), text);
}

/** Open only if `text` is the writer's next version: the first one, or the answer to the latest return. */
async function selectProseState(writer: Viewer, text: ProseText): Promise<StandaloneState> {
  const subject =
    text.kind === 'again'
      ? await selectOwnSubject(writer, text.writing)
      : findExplanationTask(text.kata) && explanationSubject(text.kata);
  if (!subject) return { kind: 'unknown' };
  const latest = await selectLatestVersion(writer, subject);
  // A first version can be written at any time; a later one needs a return.
  const takesWork = latest === null || latest.state.kind === 'returned';
  const isNext = standaloneName(nextText(subject.kata, latest)) === standaloneName(text);
  return takesWork && isNext ? { kind: 'open', kata: subject.kata } : { kind: 'ended' };
}

/** A text that is not the viewer's to review or to assess is unknown. */
async function selectJudgementState(
  viewer: Viewer,
  text: Exclude<StandaloneText, ProseText>,
): Promise<StandaloneState> {
  const id =
    text.kind === 'review-again'
      ? (await viewer.database.review.findUnique({ where: { id: text.review, reviewerId: viewer.id } }))?.writingId
      : text.writing;
  const [writing] = id === undefined ? [] : await listJudged(viewer, [id]);
  if (writing === undefined) return { kind: 'unknown' };
  if (text.kind === 'assessment') {
    if (writing.accountId !== viewer.id) return { kind: 'unknown' };
    return maySelfAssess(viewer, writing).kind === 'allowed' ? { kind: 'open', kata: writing.kata } : { kind: 'ended' };
  }
  if (mayReview(viewer, writing).kind === 'denied') return { kind: 'unknown' };
  const isNext = standaloneName(writing.nextReview) === standaloneName(text);
  // Reviewers see the key even during an attempt of their own.
  return isNext && writing.cohortIds.length > 0 ? { kind: 'open', kata: null } : { kind: 'ended' };
}

/** A standalone text is hidden with its kata's earlier work. */
export const maySeeStandalone = (
  hidings: readonly Hiding[],
  { kata }: Extract<StandaloneState, { kind: 'open' }>,
): Decision => (kata === null ? allowed : maySeeOldWork(hidings, { kata, attempt: null }));

/** The stored draft; null if there is none. It has neither language nor source. */
export async function findStandaloneRow(
  transaction: Transaction,
  accountId: string,
  text: StandaloneText,
): Promise<StoredDraft | null> {
  const row = await transaction.standaloneDraft.findUnique({ where: { accountId_text: draftKey(accountId, text) } });
  return row && { ...row, language: null, source: new Uint8Array() };
}

/** Replaces the stored draft: a standalone text keeps no history. Throws if `draft` has no prose. */
export async function putStandaloneRow(
  transaction: Transaction,
  accountId: string,
  text: StandaloneText,
  draft: StoredDraft,
): Promise<void> {
  const { revision, tab, prose, savedAt } = draft;
  if (prose === null) throw new TypeError('A standalone draft must hold prose.');
  const key = draftKey(accountId, text);
  const row = { ...key, revision, tab, prose, savedAt };
  await transaction.standaloneDraft.upsert({ where: { accountId_text: key }, create: row, update: row });
}

export type StandaloneDraftNow =
  | { kind: 'saved'; draft: Draft }
  /** The text was submitted, or the thing that it answers no longer needs an answer. */
  | { kind: 'ended' }
  /** Nothing is saved, or nothing that this actor may see now. */
  | { kind: 'nothing' };

/** This actor's current draft of a text, for an editor whose page may be out of date. */
export async function selectStandaloneDraft(actor: Actor, text: StandaloneText): Promise<StandaloneDraftNow> {
  const state = await selectStandaloneState(database(), actor, text);
  if (state.kind === 'ended') return { kind: 'ended' };
  if (state.kind === 'unknown' || maySeeStandalone(await listHidings(asViewer(actor)), state).kind === 'denied')
    return { kind: 'nothing' };
  const row = await findStandaloneRow(database(), actor.id, text);
  return row === null ? { kind: 'nothing' } : { kind: 'saved', draft: decodeDraft(row) };
}

/** This actor's draft of a text; null if there is none that they may see now. */
export async function selectOptionalStandaloneDraft(actor: Actor, text: StandaloneText): Promise<Draft | null> {
  const found = await selectStandaloneDraft(actor, text);
  return found.kind === 'saved' ? found.draft : null;
}

/** The revision being submitted, so that a newer draft is not deleted unseen. 0 if the writer knows of none. */
export const revisionField = z.number().int().min(0).default(0);

/** The highest revision of a text's draft; 0 if there is none. */
export async function standaloneRevision(
  transaction: Transaction,
  accountId: string,
  text: StandaloneText,
): Promise<number> {
  const row = await transaction.standaloneDraft.findUnique({
    where: { accountId_text: draftKey(accountId, text) },
    select: { revision: true },
  });
  return row?.revision ?? 0;
}

/** Call it in the transaction that submits the text: from then on, the writing or review holds it. */
export async function dropStandaloneDraft(
  transaction: Transaction,
  accountId: string,
  text: StandaloneText,
): Promise<void> {
  await transaction.standaloneDraft.deleteMany({ where: draftKey(accountId, text) });
}

const explanationSchema = z.object({ kata: z.string().max(100), sentence: z.string(), revision: revisionField });

/** Submits the actor's explanation of a kata, either the first or a new one after a return. `given` may be anything. */
export const receiveExplanation = (caller: Caller, given: unknown): Promise<WritingResult> =>
  answerJson(
    {
      schema: explanationSchema,
      invalid: 'Invalid sentence.',
      find: { subject: (_actor, { kata }) => findExplanationTask(kata), orSay: missing.kata },
      limit: 'writings',
      act: (actor, { kata, sentence, revision }) =>
        submitStandalone(actor, explanationSubject(kata), { sentence }, revision, 'first-or-after-return'),
    },
    caller,
    given,
  );

const againSchema = z.object({ writing: z.uuid(), prose: z.unknown(), revision: revisionField });

/** Submits a new version of returned work. It keeps the original's kind, subject and attempt. */
export const receiveRevision = (caller: Caller, given: unknown): Promise<WritingResult> =>
  answerJson(
    {
      schema: againSchema,
      invalid: missing.writing,
      find: { subject: (actor, { writing }) => selectOwnSubject(asViewer(actor), writing), orSay: missing.writing },
      limit: 'writings',
      act: (actor, { prose, revision }, subject) => submitStandalone(actor, subject, prose, revision, 'after-return'),
    },
    caller,
    given,
  );

async function submitStandalone(
  actor: Actor,
  subject: Subject,
  prose: unknown,
  revision: number,
  when: 'first-or-after-return' | 'after-return',
): Promise<WritingResult> {
  const refusal = await quotaRefusal(database(), actor.id, now());
  if (refusal !== null) return refused(refusal);
  return database().$transaction(async (transaction) => {
    // The lock serialises two tabs that submit at once, so the second finds the first one's text awaiting review.
    await transaction.$queryRaw`select id from "Account" where id = ${actor.id}::uuid for no key update`;
    const latest = await selectLatestVersion(asViewer(actor, transaction), subject);
    if (when === 'after-return' && (latest === null || latest.state.kind === 'incomplete'))
      return refused('You can only resubmit work that needs another try.');
    const decision = mayResubmit(latest?.state ?? null);
    if (decision.kind === 'denied') return refused(decision.message);
    const text = nextText(subject.kata, latest);
    if ((await standaloneRevision(transaction, actor.id, text)) > revision) return changedElsewhere;
    const received = await submitWriting(transaction, {
      ...subject,
      accountId: actor.id,
      by: 'learner',
      prose,
      at: now(),
    });
    if (received.kind !== 'accepted') return received;
    await dropStandaloneDraft(transaction, actor.id, text);
    await tell(transaction, { kind: 'writing', id: received.id });
    return received;
  });
}
