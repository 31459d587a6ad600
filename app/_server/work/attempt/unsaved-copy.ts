/**
 * Checks whether the server has a text that a browser kept but never saw saved. If not, returns the attempt's final
 * text for comparison.
 */
import { z } from 'zod';
import { draftLimitBytes, proseSchema, sameProse, type Prose } from '#contract/attempt/draft.ts';
import { encodeText, decodeText } from '#contract/text/codec.ts';
import { decodeProse } from '#domain/attempt/stored-prose.ts';
import { visibilityOfAttempt } from '#domain/work/access/visibility.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { isActor, type Caller } from '#server/requests/session/caller.ts';

const copySchema = z.object({
  attempt: z.uuid(),
  source: z.string().max(draftLimitBytes),
  prose: proseSchema.nullable(),
});
export type UnsavedCopy = z.infer<typeof copySchema>;

export type CopyKnown =
  /** A draft or a submission of this kata holds the same text. */
  | { kind: 'held' }
  /** `last`: the attempt's newest draft or submission; null if it has neither. */
  | { kind: 'missing'; last: { source: string; prose: Prose | null } | null }
  /** A from-memory attempt or an exam hides it for now, so the browser must keep it. */
  | { kind: 'hidden' }
  /** The actor is signed out, or does not own the attempt. */
  | { kind: 'refused' };

/** Compares a copy with the actor's stored work on its kata, ignoring the language. */
export async function askAboutCopy(actor: Caller, given: unknown): Promise<CopyKnown> {
  if (actor !== null && !isActor(actor)) return { kind: 'hidden' };
  const answer = await answerJson({ schema: copySchema, act: compare }, actor, given);
  return answer.kind === 'refused' ? { kind: 'refused' } : answer;
}

async function compare(actor: Actor, copy: UnsavedCopy): Promise<CopyKnown> {
  const { attempt, prose } = copy;
  if (actor.seat && actor.seat.attempt !== attempt) return { kind: 'hidden' };
  const visibility = await visibilityOfAttempt(asViewer(actor), attempt);
  if (visibility.kind === 'hidden') return { kind: 'hidden' };
  if (visibility.kind !== 'shown' || visibility.work.accountId !== actor.id) return { kind: 'refused' };
  const source = encodeText(copy.source);
  const same = { source, attempt: { id: actor.seat?.attempt, accountId: actor.id, kata: visibility.work.kata } };
  const [drafts, submissions, lastDraft, lastSubmission] = await Promise.all([
    database().draft.findMany({ where: same, select: { prose: true } }),
    database().submission.count({ where: same }),
    database().draft.findFirst({ where: { attemptId: attempt }, orderBy: { revision: 'desc' } }),
    database().submission.findFirst({
      where: { attemptId: attempt, atEnd: false },
      orderBy: { createdAt: 'desc' },
      select: { source: true, createdAt: true },
    }),
  ]);
  const isHeld =
    drafts.some((draft) => sameProse(decodeProse(draft.prose), prose)) || (submissions > 0 && sameProse(prose, null));
  if (isHeld) return { kind: 'held' };
  const last = { prose: decodeProse(lastDraft?.prose ?? null) };
  if (lastSubmission !== null && (lastDraft === null || lastSubmission.createdAt > lastDraft.savedAt))
    return { kind: 'missing', last: { ...last, source: decodeText(lastSubmission.source) } };
  return { kind: 'missing', last: lastDraft && { ...last, source: decodeText(lastDraft.source) } };
}
