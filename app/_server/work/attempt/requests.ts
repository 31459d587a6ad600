/** What an attempt's page asks of the site: to end it, to note a hint, and whether a text in the browser was saved. */
import { z } from 'zod';
import { obstacles } from '#contract/attempt/attempt.ts';
import { draftLimitBytes, proseSchema } from '#contract/attempt/draft.ts';
import { modeOf } from '#domain/attempt/mode.ts';
import { takesWork } from '#domain/attempt/state.ts';
import { now } from '#domain/clock.ts';
import { currentHintNumber } from '#domain/kata/numbered-hints.ts';
import { readKata } from '#domain/kata/own-rows.ts';
import { selectLockedAttempt, type AttemptDetail } from '#domain/work/attempt/detail.ts';
import { endByLearner, type Ended } from '#domain/work/attempt/end.ts';
import { lockAttempt } from '#domain/work/attempt/open.ts';
import { selectOwnAttempt } from '#domain/work/attempt/own-attempts.ts';
import { compareWithStored, type CopyKnown } from '#domain/work/draft/read-drafts.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { isActor, type Caller } from '#server/requests/session/caller.ts';
import { examRefusal, mayOpenHint } from './policy.ts';

const endSchema = z.object({
  attempt: z.uuid(),
  as: z.enum(['handed-in', 'abandoned']),
  despite: z.enum(obstacles).optional(),
});
export type EndRequest = z.infer<typeof endSchema>;

export type EndAnswer = Ended<AttemptDetail>;

/** Ends an attempt, either by submitting its remaining work or by giving up. */
export const end = (actor: Caller, given: unknown): Promise<EndAnswer> =>
  answerJson({ schema: endSchema, invalid: 'Invalid request to end an attempt.', act: endNow }, actor, given);

async function endNow(actor: Actor, request: EndRequest): Promise<EndAnswer> {
  const at = now();
  const outcome = await database().$transaction(async (transaction) => {
    const attempt = await lockAttempt(transaction, actor.id, request.attempt);
    if (attempt === null) return refused(missing.attempt);
    // Even an ended attempt, because the answer holds its text.
    return (await examRefusal(transaction, actor, attempt, at)) ?? endByLearner(transaction, attempt, request, at);
  });
  if (outcome.kind === 'refused') return outcome;
  return { ...outcome, attempt: await selectLockedAttempt(asViewer(actor), outcome.attempt) };
}

const openHintSchema = z.object({
  attempt: z.uuid(),
  /** 1, 2, 3… in the order of hints.md. */
  hint: z.number().int().min(1).max(100),
  /** Of an own kata: the version whose hints the page shows. */
  version: z.number().int().min(1).optional(),
  /** Set if the page could not report the hint at once. */
  openedMsAgo: z.number().int().min(0).default(0),
});
export type OpenHint = z.input<typeof openHintSchema>;

/** `hintsOpened` lists the numbers of the hints opened in this attempt, ascending. */
export type HintOpened =
  | { kind: 'noted'; hintsOpened: number[] }
  /** The page should report the hint again after sign-in. */
  | { kind: 'signed-out' }
  | Refused;

/**
 * Records that a hint was opened, which never affects the score. Only the first time counts. A hint opened before the
 * attempt ended may be reported afterwards.
 */
export function noteHint(actor: Caller, given: unknown): Promise<HintOpened> {
  const at = now();
  return answerJson(
    {
      schema: openHintSchema,
      invalid: 'Invalid hint request.',
      signedOut: { kind: 'signed-out' },
      find: {
        subject: (actor, { attempt }) => selectOwnAttempt(asViewer(actor), attempt),
        orSay: missing.attempt,
      },
      act: (actor, input, attempt) => note(actor, attempt, input, at),
    },
    actor,
    given,
  );
}

async function note(
  actor: Actor,
  attempt: Attempt,
  input: z.output<typeof openHintSchema>,
  at: Date,
): Promise<HintOpened> {
  const { attempt: attemptId, openedMsAgo } = input;
  const openedAt = new Date(Math.max(at.getTime() - openedMsAgo, attempt.startedAt.getTime()));
  const refusal = await examRefusal(database(), actor, attempt, openedAt);
  if (refusal !== null) return refusal;
  if (attempt.hintsOff) return refused('Hints are off in this exam.');
  const wasOpen = attempt.endedAt === null || openedAt <= attempt.endedAt;
  const decision = mayOpenHint(modeOf(attempt.mode));
  if (decision.kind === 'denied' && wasOpen) return refused(decision.message);
  if (!takesWork(attempt) && !wasOpen) return refused('This attempt has ended.');
  const kata = await readKata(database(), attempt);
  const hint = kata && (await currentHintNumber(database(), kata, input));
  if (hint === undefined) return refused('Hint not found.');
  await database().hintUse.createMany({ data: [{ attemptId, hint, openedAt }], skipDuplicates: true });
  const uses = await database().hintUse.findMany({ where: { attemptId }, orderBy: { hint: 'asc' } });
  return { kind: 'noted', hintsOpened: uses.map((use) => use.hint) };
}

const copySchema = z.object({
  attempt: z.uuid(),
  source: z.string().max(draftLimitBytes),
  prose: proseSchema.nullable(),
});
export type UnsavedCopy = z.infer<typeof copySchema>;

/** Checks whether the server has a text that a browser kept but never saw saved. */
export async function askAboutCopy(actor: Caller, given: unknown): Promise<CopyKnown> {
  if (actor !== null && !isActor(actor)) return { kind: 'hidden' };
  const answer = await answerJson({ schema: copySchema, act: compare }, actor, given);
  return answer.kind === 'refused' ? { kind: 'refused' } : answer;
}

const compare = async (actor: Actor, copy: UnsavedCopy): Promise<CopyKnown> =>
  actor.seat && actor.seat.attempt !== copy.attempt
    ? { kind: 'hidden' }
    : compareWithStored(asViewer(actor), copy, actor.seat?.attempt);
