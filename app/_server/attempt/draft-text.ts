/** A draft with its text, for an editor that opens or follows what another one has saved: GET /api/drafts/[attempt], or one revision of it by ?revision=N. */
import { z } from 'zod';
import type { draftSchema } from '../../../contract/draft.ts';
import type { NewestDraft } from '../../../contract/newest-draft.ts';
import type { Actor } from '../account/actor.ts';
import { plain } from '../event-stream/stream-request.ts';
import type { DraftDetail } from './detail.ts';
import { selectAttemptNews } from './events.ts';
import { selectOptionalDraft } from './history.ts';
import { selectOptionalAttempt } from './queries.ts';

type Draft = z.infer<typeof draftSchema>;

const revisionSchema = z.coerce.number().int().positive();

/** 401 signed out; 404 where there is no such attempt or revision that the actor may see now, as when it was merged into a later one. */
export async function answerDraftText(
  currentActor: () => Promise<Actor | null>,
  attempt: string,
  request: Request,
): Promise<Response> {
  const actor = await currentActor();
  if (actor === null) return plain(401, 'Sign in first.');
  const revision = new URL(request.url).searchParams.get('revision');
  const answer =
    revision === null ? await selectNewest(actor, attempt) : await selectRevision(actor, attempt, revision);
  if (answer === null) return plain(404, 'Not found.');
  return Response.json(answer, { headers: { 'Cache-Control': 'no-store' } });
}

const travelling = (draft: DraftDetail): Draft => ({ ...draft, savedAt: draft.savedAt.getTime() });

async function selectRevision(actor: Actor, attempt: string, given: string): Promise<Draft | null> {
  const revision = revisionSchema.safeParse(given);
  const draft = revision.success ? await selectOptionalDraft(actor, attempt, revision.data) : null;
  return draft && travelling(draft);
}

async function selectNewest(actor: Actor, id: string): Promise<NewestDraft | null> {
  const detail = await selectOptionalAttempt(actor, id);
  const attempt = detail && (await selectAttemptNews(actor, detail.id));
  if (detail === null || attempt === null) return null;
  return { draft: detail.draft && travelling(detail.draft), work: detail.work, attempt };
}
