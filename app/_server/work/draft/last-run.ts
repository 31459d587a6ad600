/** Takes the code of a run that played in the learner's browser, because the attempt's end may fall back on it. */
import { z } from 'zod';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { languageSchema } from '#contract/language/languages.ts';
import type { HotRequest } from '#contract/site/hot-route.ts';
import { byteLength } from '#contract/text/codec.ts';
import { now } from '#domain/clock.ts';
import { attemptLock } from '#domain/work/attempt/open.ts';
import { selectOwnAttempt } from '#domain/work/attempt/own-attempts.ts';
import { keepingRun } from '#domain/work/attempt/spare-drafts.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { waitingFor } from '#server/lock-waiters.ts';
import { asViewer } from '#server/readers.ts';
import { missing } from '#server/refusal.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { json, plain, turnAway } from '#server/requests/request/answers.ts';
import { isSameOrigin } from '#server/requests/request/same-origin.ts';
import { callerOf, closedByExam, isActor } from '#server/requests/session/caller.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { seatRefusal } from '../attempt/exam-refusals.ts';

const runSchema = z.object({
  language: languageSchema,
  source: z.string().refine((source) => byteLength(source) <= sourceLimitBytes),
});

/** Answers PUT /api/drafts/:attempt/run. An attempt without a running clock keeps nothing. */
export async function answerLastRun(session: Session | null, id: string, request: HotRequest): Promise<Response> {
  const createdAt = now();
  if (!isSameOrigin(request)) return plain(403, 'Code can only be sent from this site.');
  const actor = await callerOf(session, 'seated');
  if (!isActor(actor)) return turnAway(actor);
  if (actor.seat && actor.seat.attempt !== id.toLowerCase()) return turnAway(closedByExam);
  if ((await limits.browserRuns.take(actor.id)).kind === 'exceeded')
    return plain(429, 'Too many runs. Try again in a minute.');
  const attempt = await selectOwnAttempt(asViewer(actor), id);
  if (attempt === null) return plain(404, missing.attempt);
  const refusal = seatRefusal(actor, attempt);
  if (refusal !== null) return plain(403, refusal.message);
  const run = runSchema.safeParse(await request.json().catch(() => undefined)).data;
  if (run === undefined) return plain(400, `Send a language, and a source of at most ${sourceLimitBytes / 1024} KiB.`);
  // A run on the server locks the attempt before it writes the same row, so the other order would deadlock.
  const locked = Prisma.sql`select id from "Attempt" where id = ${id}::uuid and ("end" is null or "end" = 'expired') for update`;
  await waitingFor(attemptLock(actor.id, id), () => database().$send(keepingRun(locked, { ...run, createdAt })));
  return json(200, {});
}
