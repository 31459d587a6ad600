/** A route's answers. Each is for one person at one moment, so no cache may keep it. */
import { knownBodies } from '#contract/site/hot-route.ts';
import { signedOut, signInFirst, type Refused } from '#server/refusal.ts';
import { callerOf, closedByExam, examIsElsewhere, isActor } from '../session/caller.ts';
import type { Session } from '../session/session-token.ts';

export function json(status: number, body: object, more?: Record<string, string>): Response {
  const text = JSON.stringify(body);
  const headers = { 'Content-Type': 'application/json', 'Cache-Control': 'no-store', ...more };
  const answer = new Response(text, { status, headers });
  knownBodies.set(answer, text);
  return answer;
}

/** Pages do not show the text, but it helps people who call the route by hand. */
export const plain = (status: number, text: string): Response =>
  new Response(text, { status, headers: { 'Content-Type': 'text/plain; charset=utf-8', 'Cache-Control': 'no-store' } });

/** The answer to a caller who is no actor: 401 if signed out, and 403 if their exam keeps them out. */
export const turnAway = (caller: Refused | null): Response =>
  caller === null ? plain(401, signInFirst) : plain(403, caller.message);

/** The answer to a request that found nothing: 401 if signed out, 403 during an exam, and otherwise 404. */
export async function answerNothing(session: Session | null): Promise<Response> {
  const caller = await callerOf(session);
  return isActor(caller) ? plain(404, 'Not found.') : turnAway(caller);
}

/** The status of a JSON answer that turns its caller away, as in `turnAway`. Undefined for any other answer. */
export function gateStatus(answer: object): 401 | 403 | undefined {
  if (answer === signedOut) return 401;
  return answer === closedByExam || answer === examIsElsewhere ? 403 : undefined;
}

/** As `turnAway`, for a route whose refusals are JSON. */
export const turnAwayAsJson = (caller: Refused | null): Response =>
  caller === null ? json(401, signedOut) : json(403, caller);

export const seeOther = (location: string): Response =>
  new Response(null, { status: 303, headers: { Location: location, 'Cache-Control': 'no-store' } });
