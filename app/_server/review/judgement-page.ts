/** The data that a review page opens with: the review that its reviewer would send next, and its draft. */
import type { Actor } from '../session/actor.ts';
import { database } from '../database.ts';
import { nextReview } from '../writing/judgement.ts';
import { selectOptionalLeisureDraft } from '../writing/standalone-drafts.ts';

/** An actor who may not review still gets a text of their own, but no draft. */
export async function selectUnsentReview(actor: Actor, writing: string) {
  const text = await nextReview(database(), actor.id, writing);
  return { text, draft: await selectOptionalLeisureDraft(actor, text) };
}
