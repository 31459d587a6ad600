/** The route from which an open page fetches a submission's notes again, after instructors have changed them. */
import { isUuid } from '#domain/uuid.ts';
import { selectInstructorNotes } from '#domain/work/submission/state.ts';
import { asViewer } from '#server/readers.ts';
import { answerNothing, json } from '#server/requests/request/answers.ts';
import type { Session } from '#server/requests/session/session-token.ts';

/** Answers GET /api/submissions/:id/notes. 401 if signed out; 404 unless the submission is the caller's own. */
export async function answerInstructorNotes(session: Session | null, id: string): Promise<Response> {
  const isAsked = session !== null && isUuid(id);
  const notes = isAsked ? await selectInstructorNotes(asViewer({ id: session.accountId }), id, session) : null;
  return notes ? json(200, notes) : answerNothing(session);
}
