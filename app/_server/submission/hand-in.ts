/**
 * Creates a job for a submission or a run. One transaction writes both the row and the queue entry, so neither exists
 * without the other.
 */
import { z } from 'zod';
import { findKata } from '../../../content/catalogue.ts';
import type { Kata } from '../../../content/kata.ts';
import type { HandedIn } from '../../../contract/hand-in.ts';
import { languageSchema } from '../../../contract/languages.ts';
import type { JudgingJob } from '../../../contract/queue.ts';
import { unsavedMsSchema } from '../../../contract/draft.ts';
import { sourceLimitBytes } from '../../../contract/request.ts';
import { encodeText } from '../../../contract/text/codec.ts';
import type { Prisma } from '../../../prisma/generated/client.ts';
import { allowed, denied, type Decision } from '../../../records/decision.ts';
import type { Actor } from '../account/actor.ts';
import { measureArrival } from '../../../records/attempt/measure-arrival.ts';
import { attemptForWork } from '../attempt/open.ts';
import { handInRefusal } from '../attempt/quota.ts';
import { now } from '../../../records/clock.ts';
import { database } from '../database.ts';
import { answerJson } from '../json-action.ts';
import { refused, missing } from '../refusal.ts';
import { mayHandIn } from './policy.ts';
import { enqueue } from './queue.ts';

export const handInSchema = z.object({
  kata: z.string().max(100),
  language: languageSchema,
  source: z.string(),
  /**
   * The attempt that the page thinks is open. If it has ended and practice is open, the work goes into the practice
   * attempt.
   */
  attempt: z.uuid().optional(),
  unsavedMs: unsavedMsSchema,
});
export type HandIn = z.input<typeof handInSchema>;
type Solution = z.output<typeof handInSchema>;

/** Queues `given`, which may be anything, as the actor's submission or run. */
export function handIn(kind: JudgingJob['kind'], actor: Actor | null, given: unknown): Promise<HandedIn> {
  // Read before the first await: the deadline applies to the moment the request arrived.
  const createdAt = now();
  return answerJson(
    {
      schema: handInSchema,
      invalid: 'Invalid submission.',
      find: { subject: (_actor, { kata }) => findKata(kata), orSay: missing.kata },
      may: (_actor, input, kata) => mayHandInSource(kata, input),
      limit: kind === 'submission' ? 'submissions' : 'runs',
      act: (actor, input, kata) => createJob(actor, input, { kind, kata, createdAt }),
    },
    actor,
    given,
  );
}

function mayHandInSource(kata: Kata, { language, source }: Solution): Decision {
  const decision = mayHandIn(kata, language);
  if (decision.kind === 'denied') return decision;
  if (encodeText(source).byteLength <= sourceLimitBytes) return allowed;
  // The judge would only reject it, and we would store it for ever.
  return denied(
    `Your code is over the ${sourceLimitBytes / 1024} KiB limit and wasn’t submitted. It’s still in the editor.`,
  );
}

async function createJob(
  actor: Actor,
  { language, source, attempt: believed, unsavedMs }: Solution,
  { kind, kata, createdAt }: { kind: JudgingJob['kind']; kata: Kata; createdAt: Date },
): Promise<HandedIn> {
  const refusal = await handInRefusal(database(), actor.id, createdAt);
  if (refusal !== null) return refused(refusal);

  const data = { accountId: actor.id, kata: kata.slug, language, source: encodeText(source), createdAt };
  const write = async (transaction: Prisma.TransactionClient): Promise<HandedIn> => {
    const attempt = await attemptForWork(transaction, actor.id, kata, createdAt);
    // Work from a page that does not know about the timed attempt must not count for it, least of all from memory.
    if (believed !== undefined && believed !== attempt.id && attempt.deadlineAt !== null)
      return refused(
        'A new timed attempt was started elsewhere, so nothing was submitted. Your code is still in the editor.',
      );
    const handedIn = { text: source, unsavedMs };
    const { id } = await (kind === 'submission'
      ? transaction.submission.create({
          data: { ...data, attemptId: attempt.id, pastedPercent: await measureArrival(transaction, attempt, handedIn) },
          select: { id: true },
        })
      : transaction.run.create({ data, select: { id: true } }));
    await enqueue(transaction, { kind, id });
    return { kind: 'accepted', id, attempt: attempt.id };
  };
  return database().$transaction(write, { timeout: 10_000 });
}
