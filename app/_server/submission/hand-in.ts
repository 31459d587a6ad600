/** How a submission or a run begins: its row and its job are written in one transaction, so that there is never one without the other. */
import { z } from 'zod';
import { findKata } from '../../../content/catalogue.ts';
import { languageSchema } from '../../../contract/languages.ts';
import type { JudgingJob } from '../../../contract/queue.ts';
import { unsavedMsSchema } from '../../../contract/draft.ts';
import { sourceLimitBytes } from '../../../contract/request.ts';
import { encodeText } from '../../../contract/text/codec.ts';
import type { Prisma } from '../../../prisma/generated/client.ts';
import type { Actor } from '../account/actor.ts';
import { measureArrival } from '../../../records/attempt/measure-arrival.ts';
import { attemptForWork } from '../attempt/open.ts';
import { handInRefusal } from '../attempt/quota.ts';
import { now } from '../../../records/clock.ts';
import { database } from '../database.ts';
import { inWords } from '../limit/in-words.ts';
import { limits } from '../limit/limits.ts';
import { mayHandIn } from './policy.ts';
import { enqueue } from './queue.ts';

export const handInSchema = z.object({
  kata: z.string().max(100),
  language: languageSchema,
  source: z.string(),
  /** The attempt that the page believes in. Where it has ended and practice is open, the work goes into that. */
  attempt: z.uuid().optional(),
  unsavedMs: unsavedMsSchema,
});
export type HandIn = z.input<typeof handInSchema>;

/** `attempt`: the one it went into. */
export type HandedIn = { kind: 'accepted'; id: string; attempt: string } | { kind: 'refused'; message: string };

const refused = (message: string): HandedIn => ({ kind: 'refused', message });

/** Hands `given`, which may be anything, in as a submission or as a run of this actor. */
export async function handIn(kind: JudgingJob['kind'], actor: Actor | null, given: unknown): Promise<HandedIn> {
  // Before anything is waited for: what counts is when it arrived.
  const createdAt = now();
  const parsed = handInSchema.safeParse(given);
  if (!parsed.success) return refused('Invalid submission.');
  if (actor === null) return refused('You’re signed out. Sign in from another tab, then try again here.');
  const { language } = parsed.data;
  const kata = findKata(parsed.data.kata);
  if (kata === undefined) return refused('Kata not found.');
  const decision = mayHandIn(kata, language);
  if (decision.kind === 'denied') return refused(decision.message);
  const source = encodeText(parsed.data.source);
  // The judge would only reject it, and the record would keep it for good.
  if (source.byteLength > sourceLimitBytes)
    return refused(
      `Your code is over the ${sourceLimitBytes / 1024} KiB limit and wasn’t submitted. It’s still in the editor.`,
    );
  const taken = await (kind === 'submission' ? limits.submissions : limits.runs).take(actor.id);
  if (taken.kind === 'exceeded') return refused(`Too many ${kind}s. Try again in ${inWords(taken.retryInMs)}.`);
  const refusal = await handInRefusal(database(), actor.id, createdAt);
  if (refusal !== null) return refused(refusal);

  const data = { accountId: actor.id, kata: kata.slug, language, source, createdAt };
  const write = async (transaction: Prisma.TransactionClient): Promise<HandedIn> => {
    const attempt = await attemptForWork(transaction, actor.id, kata, createdAt);
    // A page that has not heard of the clock does not get its work credited to it, least of all from memory.
    const believed = parsed.data.attempt;
    if (believed !== undefined && believed !== attempt.id && attempt.deadlineAt !== null)
      return refused(
        'A new timed attempt was started elsewhere, so nothing was submitted. Your code is still in the editor.',
      );
    const handedIn = { text: parsed.data.source, unsavedMs: parsed.data.unsavedMs };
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
