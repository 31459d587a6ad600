/** What is handed in outside a sitting: an explanation, which is written at leisure, and the answer to a return. */
import { z } from 'zod';
import { findExplanationTask } from '../../../content/prose/explanations.ts';
import { tell } from '../../../records/queue.ts';
import type { Actor } from '../account/actor.ts';
import { handInRefusal } from '../attempt/quota.ts';
import { now } from '../../../records/clock.ts';
import { database } from '../database.ts';
import { inWords } from '../limit/in-words.ts';
import { limits } from '../limit/limits.ts';
import { handInWriting } from '../../../records/writing/hand-in.ts';
import type { WritingHandedIn } from '../../../records/writing/hand-in.ts';
import { dropLeisureDraft, leisureRevision, revisionField } from './leisure-drafts.ts';
import { explanationOf, nextText, selectLatest } from './leisure.ts';
import type { About } from './leisure.ts';
import { mayHandInAgain } from './policy.ts';

const refused = (message: string): WritingHandedIn => ({ kind: 'refused', message });
const signedOut = refused('You’re signed out. Sign in from another tab, then try again here.');

const explanationSchema = z.object({ kata: z.string().max(100), sentence: z.string(), revision: revisionField });

/** `given`, which may be anything, as this actor's explanation of a kata: the first one, or a new one after a return. */
export async function handInExplanation(actor: Actor | null, given: unknown): Promise<WritingHandedIn> {
  const parsed = explanationSchema.safeParse(given);
  if (!parsed.success) return refused('Invalid explanation.');
  const { kata, sentence, revision } = parsed.data;
  if (findExplanationTask(kata) === undefined) return refused('Kata not found.');
  if (actor === null) return signedOut;
  return handInLater(actor, explanationOf(actor.id, kata), { sentence }, revision, 'first-or-after-return');
}

const againSchema = z.object({
  writing: z.uuid('Written work not found.'),
  prose: z.unknown(),
  revision: revisionField,
});

/** A new version of what was returned, of the same kind about the same thing, in the same sitting's name. */
export async function handInRevision(actor: Actor | null, given: unknown): Promise<WritingHandedIn> {
  const parsed = againSchema.safeParse(given);
  if (!parsed.success) return refused('Written work not found.');
  const { writing, prose, revision } = parsed.data;
  const row = await database().writing.findUnique({ where: { id: writing }, omit: { text: true } });
  if (row === null || actor === null || row.accountId !== actor.id) return refused('Written work not found.');
  const { accountId, kind, kata, incident, attemptId } = row;
  return handInLater(actor, { accountId, kind, kata, incident, attemptId }, prose, revision, 'after-return');
}

async function handInLater(
  actor: Actor,
  about: About,
  prose: unknown,
  revision: number,
  when: 'first-or-after-return' | 'after-return',
): Promise<WritingHandedIn> {
  const taken = await limits.writings.take(actor.id);
  if (taken.kind === 'exceeded') return refused(`Too many submissions. Try again in ${inWords(taken.retryInMs)}.`);
  const refusal = await handInRefusal(database(), actor.id, now());
  if (refusal !== null) return refused(refusal);
  return database().$transaction(async (transaction) => {
    // Two tabs that hand in at once take turns, and the second finds the first one's waiting.
    await transaction.$queryRaw`select id from "Account" where id = ${actor.id}::uuid for update`;
    const latest = await selectLatest(transaction, about);
    if (
      when === 'after-return' &&
      latest?.state.kind !== 'returned' &&
      latest?.state.kind !== 'waiting' &&
      latest?.state.kind !== 'accepted'
    )
      return refused('You can only resubmit work that was returned.');
    const decision = mayHandInAgain(latest?.state ?? null);
    if (decision.kind === 'denied') return refused(decision.message);
    const text = nextText(about, latest);
    if ((await leisureRevision(transaction, actor.id, text)) > revision)
      return refused('This draft was changed elsewhere. Check the newer version, then submit again.');
    const handedIn = await handInWriting(transaction, { ...about, by: 'learner', prose, at: now() });
    if (handedIn.kind !== 'accepted') return handedIn;
    await dropLeisureDraft(transaction, actor.id, text);
    await tell(transaction, { kind: 'writing', id: handedIn.id });
    return handedIn;
  });
}
