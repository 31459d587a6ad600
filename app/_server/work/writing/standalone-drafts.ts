/** Reads, writes and deletes standalone drafts. Each text has one row, which goes once the text is submitted. */
import { z } from 'zod';
import { standaloneName, type Draft, type StandaloneText } from '#contract/attempt/draft.ts';
import { decodeDraft, type StoredDraft } from '#domain/attempt/stored-draft.ts';
import { allowed, type Decision } from '#domain/decision.ts';
import { maySeeOldWork, type Hiding } from '#domain/work/access/hiding.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectJudgementState, nextReview } from './judgement.ts';
import { selectProseState, type StandaloneState } from './next-version.ts';

type Transaction = Prisma.TransactionClient;

const keyOf = (accountId: string, text: StandaloneText) => ({ accountId, text: standaloneName(text) });

/** Whether this actor may still write `text`, whichever kind it is. */
export function selectStandaloneState(
  transaction: Transaction,
  actor: Actor,
  text: StandaloneText,
): Promise<StandaloneState> {
  switch (text.kind) {
    case 'explanation':
    case 'again':
      return selectProseState(transaction, actor.id, text);
    case 'review':
    case 'review-again':
    case 'assessment':
      return selectJudgementState(transaction, actor, text);
  }
}

/** A standalone text is hidden with its kata's earlier work. */
export const maySeeStandalone = (
  hidings: readonly Hiding[],
  { kata }: Extract<StandaloneState, { kind: 'open' }>,
): Decision => (kata === null ? allowed : maySeeOldWork(hidings, { kata, attempt: null }));

/** The stored draft, without any policy check; null if there is none. It has neither language nor source. */
export async function findStandaloneRow(
  transaction: Transaction,
  accountId: string,
  text: StandaloneText,
): Promise<StoredDraft | null> {
  const row = await transaction.standaloneDraft.findUnique({ where: { accountId_text: keyOf(accountId, text) } });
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
  const key = keyOf(accountId, text);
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
    where: { accountId_text: keyOf(accountId, text) },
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
  await transaction.standaloneDraft.deleteMany({ where: keyOf(accountId, text) });
}

/** The review that the actor would send next, and its draft. An actor who may not review gets no draft. */
export async function selectUnsentReview(actor: Actor, writing: string) {
  const text = await nextReview(database(), actor.id, writing);
  return { text, draft: await selectOptionalStandaloneDraft(actor, text) };
}
