/** The workbench's routes: they accept a submission or a run, list a learner's submissions, and fetch instructors' notes. */
import type { Job } from '#contract/job/queue.ts';
import { listedMax, type SubmitAnswer } from '#contract/job/submit.ts';
import type { HotRequest } from '#contract/site/hot-route.ts';
import { now } from '#domain/clock.ts';
import { isUuid } from '#domain/uuid.ts';
import { listSubmissions } from '#domain/work/submission/list.ts';
import { selectInstructorNotes } from '#domain/work/submission/state.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { asViewer } from '#server/readers.ts';
import { missing, refused, signedOut } from '#server/refusal.ts';
import { answerNothing, gateStatus, json, plain, turnAway } from '#server/requests/request/answers.ts';
import { isSameOrigin } from '#server/requests/request/same-origin.ts';
import { callerOf, closedByExam, isActor } from '#server/requests/session/caller.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { submitJobFrom } from './submit.ts';

function httpStatus(answer: SubmitAnswer): number {
  if (answer.kind === 'accepted') return 202;
  return gateStatus(answer) ?? 422;
}

/**
 * Answers POST /api/submissions and /api/runs. Never rejects: every answer is a `SubmitAnswer`, and our own failures
 * are 503.
 */
export async function answerSubmit(session: Session | null, kind: Job['kind'], request: HotRequest): Promise<Response> {
  // Read before the first await: the deadline applies to the moment the request arrived.
  const arrivedAt = now();
  if (!isSameOrigin(request)) return json(403, refused('Code can only be sent from this site.'));
  if (!request.headers.get('content-type')?.startsWith('application/json'))
    return json(415, refused('Code must be sent as JSON.'));
  if (session === null) return json(401, signedOut);
  try {
    const given: unknown = await request.json().catch(() => undefined);
    const answer = await submitJobFrom(session, kind, given, arrivedAt);
    return json(httpStatus(answer), answer);
  } catch (error) {
    console.error(`judging: a ${kind} was not accepted: ${error instanceof Error ? error.message : String(error)}`);
    return json(503, refused('The server couldn’t take your code. It’s still in the editor, so try again.'));
  }
}

/** Answers GET /api/katas/:slug/submissions with the reader's own. 401 if signed out; 404 for an unknown kata. */
export async function answerSubmissionList(session: Session | null, kata: string): Promise<Response> {
  const actor = await callerOf(session, 'seated');
  if (!isActor(actor)) return turnAway(actor);
  if (actor.seat && actor.seat.kata !== kata) return turnAway(closedByExam);
  if ((await selectKata(actor, kata)) === undefined) return plain(404, missing.kata);
  const submissions = await listSubmissions(asViewer(actor), { kata, limit: listedMax, forWorkbench: true });
  return json(200, { submissions });
}

/** Answers GET /api/submissions/:id/notes. 401 if signed out; 404 unless the submission is the caller's own. */
export async function answerInstructorNotes(session: Session | null, id: string): Promise<Response> {
  const isAsked = session !== null && isUuid(id);
  const notes = isAsked ? await selectInstructorNotes(asViewer({ id: session.accountId }), id, session) : null;
  return notes ? json(200, notes) : answerNothing(session);
}
