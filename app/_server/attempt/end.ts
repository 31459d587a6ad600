/** Ends an attempt, either by submitting its remaining work or by giving up. */
import { z } from 'zod';
import { findKata } from '../../../content/catalogue.ts';
import { tell } from '../../../records/queue.ts';
import type { Actor } from '../account/actor.ts';
import { now } from '../../../records/clock.ts';
import { database } from '../database.ts';
import { answerJson } from '../json-action.ts';
import { refused, missing, type Refused } from '../refusal.ts';
import { enqueue } from '../submission/queue.ts';
import { lockAttempt } from './current.ts';
import { attemptDetail, detailIncludes } from './detail.ts';
import type { AttemptDetail } from './detail.ts';
import { handInRest } from '../../../records/attempt/hand-in-rest.ts';
import { attemptState } from '../../../records/attempt/state.ts';

export const endSchema = z.object({ attempt: z.uuid(), as: z.enum(['handed-in', 'abandoned']) });
export type EndRequest = z.infer<typeof endSchema>;

export type Ended =
  /** `submission` and `writing` are the ids of what this call submitted, or null if nothing was left to submit. */
  { kind: 'ended'; attempt: AttemptDetail; submission: string | null; writing: string | null } | Refused;

/** Ends an open attempt. An attempt that has already ended is returned unchanged, so a second click does no harm. */
export const end = (actor: Actor | null, given: unknown): Promise<Ended> =>
  answerJson({ schema: endSchema, invalid: 'Invalid request to end an attempt.', act: endNow }, actor, given);

async function endNow(actor: Actor, { attempt: id, as }: EndRequest): Promise<Ended> {
  const at = now();
  const outcome = await database().$transaction(async (transaction) => {
    const attempt = await lockAttempt(transaction, actor.id, id);
    if (attempt === null) return refused(missing.attempt);
    const nothing = { kind: 'ended' as const, submission: null, writing: null };
    if (attempt.endedAt !== null) return nothing;
    if (attemptState(attempt, at).kind === 'expiring')
      return refused('Time is up. Your last draft is being submitted.');
    if (as === 'abandoned') {
      await transaction.attempt.update({ where: { id }, data: { endedAt: at, end: 'abandoned' } });
      await tell(transaction, { kind: 'attempt', id });
      return nothing;
    }
    const rest = await handInRest(transaction, attempt, { by: 'learner', at, upTo: at, enqueue });
    if (rest.kind === 'incomplete') return refused(rest.message);
    if (
      findKata(attempt.kata)?.prose === 'analysis' &&
      (await transaction.writing.count({ where: { attemptId: id } })) === 0
    )
      return refused('There’s nothing to submit yet. Write something first, or give up the attempt.');
    await transaction.attempt.update({ where: { id }, data: { endedAt: at, end: 'handed_in' } });
    await tell(transaction, { kind: 'attempt', id });
    return { kind: 'ended' as const, submission: rest.submission, writing: rest.writing };
  });
  if (outcome.kind === 'refused') return outcome;
  const row = await database().attempt.findUniqueOrThrow({ where: { id }, include: detailIncludes });
  return { ...outcome, attempt: await attemptDetail(row) };
}
