/**
 * The routes that the site's front process answers itself, so that they never wait for a page to render. Nothing that
 * they import may load Next. They are keyed as contract/access/addresses.ts is.
 */
import type { HotRequest } from '#contract/site/hot-route.ts';
import type { Front } from '#contract/site/site-process.ts';
import { now } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import { json } from '#server/requests/request/answers.ts';
import { actorOf } from '#server/requests/session/actor.ts';
import { cookieFor, sessionSecret, tokenIn, sessionIn } from '#server/requests/session/session-cookie.ts';
import { keepSeen } from '#server/requests/session/session-rows.ts';
import { isDueForRenewal, sealToken, type Session } from '#server/requests/session/session-token.ts';
import { cohortEvents } from '#server/summaries/board/pulse.ts';
import { answerHealth, answerMetrics } from '#server/summaries/installation/monitor-requests.ts';
import { attemptEvents, attemptNow } from '#server/work/attempt/events.ts';
import { answerPicture } from '#server/work/attempt/kata-texts.ts';
import { discussionEvents } from '#server/work/conversation/discussion.ts';
import { answerDraftSave, answerDraftText, answerLastRun, answerStandaloneDraft } from '#server/work/draft/requests.ts';
import { answerDue } from '#server/work/exam/due.ts';
import { answerExamStart } from '#server/work/exam/start-exam.ts';
import { answerInspection } from '#server/work/inspection/request.ts';
import { answerPresence } from '#server/work/seat/requests.ts';
import { jobEvents } from '#server/work/submission/events.ts';
import { answerInstructorNotes, answerSubmissionList, answerSubmit } from '#server/work/submission/requests.ts';
import { answerAuth, answerSession } from '../sign-in/requests.ts';

/** A route gets only the parameters that its address names. */
export type Params = Record<'id' | 'attempt' | 'kind' | 'of' | 'slug' | 'hash' | 'nextauth', string>;

export type HotRoute = (request: HotRequest, params: Params, front: Front) => Promise<Response>;

const signed =
  (answer: (session: Session | null, params: Params, request: HotRequest) => Promise<Response>): HotRoute =>
  (request, params) =>
    withSession(request, (session) => answer(session, params, request));

const auth: HotRoute = (request, { nextauth }) => {
  const path = nextauth.split('/');
  return path[0] === 'session' ? withSession(request, answerSession) : answerAuth(request, path);
};

export const hotRoutes: Readonly<Record<string, HotRoute>> = {
  // Not server actions, which run one at a time, break on deployment and cannot outlive their page.
  'PUT /api/drafts/[attempt]': signed(answerDraftSave),
  'GET /api/drafts/[attempt]': signed((session, { attempt }, request) => answerDraftText(session, attempt, request)),
  'PUT /api/drafts/[attempt]/run': signed((session, { attempt }, request) => answerLastRun(session, attempt, request)),
  'PUT /api/drafts/leisure/[kind]/[of]': signed(answerDraftSave),
  'GET /api/drafts/leisure/[kind]/[of]': signed(answerStandaloneDraft),

  'POST /api/submissions': signed((session, _params, request) => answerSubmit(session, 'submission', request)),
  'POST /api/runs': signed((session, _params, request) => answerSubmit(session, 'run', request)),
  'POST /api/inspections': signed((session, _params, request) => answerInspection(session, request)),
  'GET /api/katas/[slug]/submissions': signed((session, { slug }) => answerSubmissionList(session, slug)),
  'GET /api/submissions/[id]/notes': signed((session, { id }) => answerInstructorNotes(session, id)),
  'GET /api/attempts/[id]': signed((session, { id }) => attemptNow(session, id)),
  'GET /api/time': async () => json(200, { serverNow: now().getTime() }),
  'GET /api/exam/due': signed(answerDue),
  'POST /api/exam/presence': signed((session, _params, request) => answerPresence(session, request)),

  // A whole hall asks for these within a minute, and the way through Next would cost more than their own work.
  'GET /api/auth/[...nextauth]': auth,
  'POST /api/auth/[...nextauth]': auth,
  'POST /api/exam/start': signed((session, _params, request) => answerExamStart(session, request)),
  'GET /katas/[slug]/pictures/[hash]/[name]': signed(answerPicture),

  // All streams are here, so one process counts them and holds the site's one LISTEN connection.
  'GET /api/attempts/[id]/events': signed((session, { id }, request) => attemptEvents(session, id, request)),
  'GET /api/cohorts/[id]/events': signed((session, { id }, request) => cohortEvents(session, id, request)),
  'GET /api/runs/[id]/events': signed((session, { id }, request) => jobEvents(session, 'run', id, request)),
  'GET /api/submissions/[id]/conversations/events': signed((session, { id }, request) =>
    discussionEvents(session, id, request),
  ),
  'GET /api/submissions/[id]/events': signed((session, { id }, request) =>
    jobEvents(session, 'submission', id, request),
  ),

  'GET /api/health': (_request, _params, front) => answerHealth(front),
  'GET /metrics': (request, _params, front) => answerMetrics(request, front),
};

/** Gives a route its session. Only the database knows whether that has ended since, so `answer` must ask it. */
export async function withSession(
  request: HotRequest,
  answer: (session: Session | null) => Promise<Response>,
): Promise<Response> {
  const session = await sessionIn(tokenIn(request.headers.get('cookie')));
  if (session === null || !isDueForRenewal(session, now())) return answer(session);
  const [response, cookie] = await Promise.all([answer(session), renew(session, request)]);
  if (cookie !== null) response.headers.append('Set-Cookie', cookie);
  return response;
}

/** The new cookie, or null if the session has ended. A failure must not spoil the answer: the next request retries. */
async function renew(session: Session, { headers }: HotRequest): Promise<string | null> {
  try {
    if ((await actorOf(session, 'open')) === null) return null;
    await keepSeen(database(), session, headers.get('user-agent'));
    return cookieFor(await sealToken(session, sessionSecret()));
  } catch (error) {
    console.error('accounts: a session was not renewed:', error);
    return null;
  }
}
