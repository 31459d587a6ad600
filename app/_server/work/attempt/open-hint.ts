/** Records which hints a learner opened in an attempt. Hints never affect the score. */
import { z } from 'zod';
import { modeOf } from '#domain/attempt/mode.ts';
import { takesWork } from '#domain/attempt/state.ts';
import { now } from '#domain/clock.ts';
import { allowed, denied } from '#domain/decision.ts';
import { currentHintNumber } from '#domain/kata/numbered-hints.ts';
import { readKata } from '#domain/kata/own-rows.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { refused, missing, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { examRefusal } from './exam-refusals.ts';
import { mayOpenHint, mayWorkAt } from './policy.ts';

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
 * Records that a hint was opened. Only the first time counts. A hint opened before the attempt ended may be reported
 * afterwards.
 */
export function noteHint(actor: Caller, given: unknown): Promise<HintOpened> {
  const at = now();
  return answerJson(
    {
      schema: openHintSchema,
      invalid: 'Invalid hint request.',
      signedOut: { kind: 'signed-out' },
      find: {
        subject: (_actor, { attempt: id }) => database().attempt.findUnique({ where: { id } }),
        orSay: missing.attempt,
      },
      may: (actor, _input, attempt) =>
        mayWorkAt(actor, attempt).kind === 'denied' ? denied(missing.attempt) : allowed,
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
