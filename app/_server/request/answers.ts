/** A route's answers. Each is for one person at one moment, so no cache may keep it. */
import { signInFirst } from '../refusal.ts';
import { actorOf } from '../session/actor.ts';
import type { Session } from '../session/session-token.ts';

export const json = (status: number, body: object, headers?: Record<string, string>): Response =>
  Response.json(body, { status, headers: { 'Cache-Control': 'no-store', ...headers } });

/** Pages do not show the text, but it helps people who call the route by hand. */
export const plain = (status: number, text: string): Response =>
  new Response(text, { status, headers: { 'Content-Type': 'text/plain; charset=utf-8', 'Cache-Control': 'no-store' } });

/** The answer to a request that found nothing: 401 if signed out, otherwise 404. */
export const answerNothing = async (session: Session | null): Promise<Response> =>
  (await actorOf(session)) === null ? plain(401, signInFirst) : plain(404, 'Not found.');
