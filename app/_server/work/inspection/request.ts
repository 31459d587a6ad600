/** The route behind the marks and the formatter of a language whose compiler is on the workers. */
import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { languageTraits, languageSchema } from '#contract/language/languages.ts';
import type { HotRequest } from '#contract/site/hot-route.ts';
import { byteLength } from '#contract/text/codec.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { mayUseKata } from '#domain/kata/policy.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { missing, refused, signedOut } from '#server/refusal.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { gateStatus, json } from '#server/requests/request/answers.ts';
import { isSameOrigin } from '#server/requests/request/same-origin.ts';
import { callerOf, isActor } from '#server/requests/session/caller.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { inspect, notYet, type Outcome, type Timeouts } from './inspect.ts';

const askedSchema = z.object({ kata: z.string().max(100), language: languageSchema, source: z.string() });

const usualTimeouts: Timeouts = { lineMs: 4000, workMs: 20_000 };

const tooLarge = refused(`Your code is over the ${sourceLimitBytes / 1024} KiB limit.`);

function statusOf({ reply, retryInMs }: Outcome): number {
  if (retryInMs !== undefined) return 429;
  if (reply.kind === 'postponed' && reply.reason === 'failed') return 503;
  // Busy workers are no error. As one, a class at work would fill the log and raise an operator's alerts.
  if (reply.kind !== 'refused') return 200;
  return gateStatus(reply) ?? (reply === tooLarge ? 413 : 422);
}

function respond(outcome: Outcome, status = statusOf(outcome)): Response {
  const { reply, retryInMs } = outcome;
  const retry = retryInMs !== undefined && { 'Retry-After': String(Math.max(1, Math.ceil(retryInMs / 1000))) };
  return json(status, reply, { ...retry });
}

const refusal = (message: string): Outcome => ({ reply: refused(message) });

/** Answers POST /api/inspections. Never rejects: every answer is an `InspectionReply`. */
export async function answerInspection(
  session: Session | null,
  request: HotRequest,
  timeouts = usualTimeouts,
): Promise<Response> {
  if (!isSameOrigin(request)) return respond(refusal('Code can only be sent from this site.'), 403);
  if (!request.headers.get('content-type')?.startsWith('application/json'))
    return respond(refusal('Code must be sent as JSON.'), 415);
  if (session === null) return respond({ reply: signedOut });
  try {
    return respond(await outcomeOf(session, request, timeouts));
  } catch (error) {
    console.error(`judging: a source was not inspected: ${error instanceof Error ? error.message : String(error)}`);
    return respond({ reply: { kind: 'postponed', reason: 'failed' } });
  }
}

async function outcomeOf(session: Session, request: HotRequest, timeouts: Timeouts): Promise<Outcome> {
  const taken = await limits.inspections.take(session.accountId);
  if (taken.kind === 'exceeded') return notYet(taken.retryInMs);
  const asked = askedSchema.safeParse(await request.json().catch(() => undefined)).data;
  if (asked === undefined) return refusal('Send a kata, a language and a source.');
  let kata = publicKatas.find(asked.kata);
  // One of ours needs no actor, which spares each pause in typing a statement.
  if (isOwnKata(asked.kata)) {
    const caller = await callerOf(session, 'seated');
    if (!isActor(caller)) return { reply: caller ?? signedOut };
    kata = await selectKata(caller, asked.kata);
  }
  if (!kata) return refusal(missing.kata);
  const usable = mayUseKata(kata);
  if (usable.kind === 'denied') return refusal(usable.message);
  const { name, optional } = languageTraits[asked.language];
  if (!kata.languages.includes(asked.language)) return refusal(`“${kata.title}” doesn’t support this language.`);
  // Only a language with a toolchain needs a worker for this.
  if (!optional) return refusal(`The editor checks ${name} in your browser.`);
  if (byteLength(asked.source) > sourceLimitBytes) return { reply: tooLarge };
  return inspect({ ...asked, id: randomUUID(), session }, timeouts);
}
