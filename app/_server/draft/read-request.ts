/** GET /api/drafts/…: a draft with its text, for an editor that opens or follows another editor. */
import { z } from 'zod';
import type { Draft } from '#contract/attempt/draft.ts';
import type { NewestDraft } from '#contract/attempt/newest-draft.ts';
import { actorOf, type Actor } from '../session/actor.ts';
import type { Session } from '../session/session-token.ts';
import { plain } from '../event-stream/stream-request.ts';
import type { DraftDetail } from '../attempt/detail.ts';
import { selectAttemptNews } from '../attempt/events.ts';
import { selectOptionalDraft } from '../history/attempts.ts';
import { selectOptionalAttempt } from '../attempt/queries.ts';
import { signInFirst } from '../refusal.ts';
import { selectLeisureDraft } from '../writing/standalone-drafts.ts';
import { leisureTextOf, type LeisureAddress } from './address.ts';

const revisionSchema = z.coerce.number().int().positive();

/**
 * Answers with an attempt's newest draft, or with `?revision=N`. 401 if signed out; 404 if the actor may not see it
 * now, or it was merged into a later revision.
 */
export async function answerDraftText(session: Session | null, attempt: string, request: Request): Promise<Response> {
  const actor = await actorOf(session);
  if (actor === null) return plain(401, signInFirst);
  const revision = new URL(request.url).searchParams.get('revision');
  const answer =
    revision === null ? await selectNewest(actor, attempt) : await selectRevision(actor, attempt, revision);
  if (answer === null) return plain(404, 'Not found.');
  return Response.json(answer, { headers: { 'Cache-Control': 'no-store' } });
}

const withTimeInMs = (draft: DraftDetail): Draft => ({ ...draft, savedAt: draft.savedAt.getTime() });

async function selectRevision(actor: Actor, attempt: string, given: string): Promise<Draft | null> {
  const revision = revisionSchema.safeParse(given);
  const draft = revision.success ? await selectOptionalDraft(actor, attempt, revision.data) : null;
  return draft && withTimeInMs(draft);
}

async function selectNewest(actor: Actor, id: string): Promise<NewestDraft | null> {
  const detail = await selectOptionalAttempt(actor, id);
  const attempt = detail && (await selectAttemptNews(actor, detail.id));
  if (detail === null || attempt === null) return null;
  return { draft: detail.draft && withTimeInMs(detail.draft), work: detail.work, attempt };
}

/**
 * Answers with a leisure draft. 401 if signed out; 410 once the text was submitted; 404 if the actor has none that they
 * may see now.
 */
export async function answerLeisureDraft(session: Session | null, address: LeisureAddress): Promise<Response> {
  const actor = await actorOf(session);
  if (actor === null) return plain(401, signInFirst);
  const text = leisureTextOf(address);
  const found = text === null ? ({ kind: 'nothing' } as const) : await selectLeisureDraft(actor, text);
  switch (found.kind) {
    case 'saved':
      return Response.json(found.draft, { headers: { 'Cache-Control': 'no-store' } });
    case 'ended':
      return plain(410, 'This text can no longer be edited.');
    case 'nothing':
      return plain(404, 'Not found.');
  }
}
