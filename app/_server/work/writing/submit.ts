/** Submits prose outside an attempt: an explanation, or a revision of returned work. */
import { z } from 'zod';
import { now } from '#domain/clock.ts';
import { tell } from '#domain/queue.ts';
import { submitWriting, type WritingResult } from '#domain/work/writing/submit.ts';
import { selectLatestVersion, selectOwnSubject, type Subject } from '#domain/work/writing/versions.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { refused, changedElsewhere, missing } from '#server/refusal.ts';
import { quotaRefusal } from '#server/requests/limit/quota.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { mayResubmit } from './policy.ts';
import {
  dropStandaloneDraft,
  explanationSubject,
  findExplanationTask,
  nextText,
  revisionField,
  standaloneRevision,
} from './standalone-drafts.ts';

const explanationSchema = z.object({ kata: z.string().max(100), sentence: z.string(), revision: revisionField });

/** Submits the actor's explanation of a kata, either the first or a new one after a return. `given` may be anything. */
export const receiveExplanation = (caller: Caller, given: unknown): Promise<WritingResult> =>
  answerJson(
    {
      schema: explanationSchema,
      invalid: 'Invalid sentence.',
      find: { subject: (_actor, { kata }) => findExplanationTask(kata), orSay: missing.kata },
      limit: 'writings',
      act: (actor, { kata, sentence, revision }) =>
        submitStandalone(actor, explanationSubject(kata), { sentence }, revision, 'first-or-after-return'),
    },
    caller,
    given,
  );

const againSchema = z.object({ writing: z.uuid(), prose: z.unknown(), revision: revisionField });

/** Submits a new version of returned work. It keeps the original's kind, subject and attempt. */
export const receiveRevision = (caller: Caller, given: unknown): Promise<WritingResult> =>
  answerJson(
    {
      schema: againSchema,
      invalid: missing.writing,
      find: { subject: (actor, { writing }) => selectOwnSubject(asViewer(actor), writing), orSay: missing.writing },
      limit: 'writings',
      act: (actor, { prose, revision }, subject) => submitStandalone(actor, subject, prose, revision, 'after-return'),
    },
    caller,
    given,
  );

async function submitStandalone(
  actor: Actor,
  subject: Subject,
  prose: unknown,
  revision: number,
  when: 'first-or-after-return' | 'after-return',
): Promise<WritingResult> {
  const refusal = await quotaRefusal(database(), actor.id, now());
  if (refusal !== null) return refused(refusal);
  return database().$transaction(async (transaction) => {
    // The lock serialises two tabs that submit at once, so the second finds the first one's text awaiting review.
    await transaction.$queryRaw`select id from "Account" where id = ${actor.id}::uuid for no key update`;
    const latest = await selectLatestVersion(asViewer(actor, transaction), subject);
    if (when === 'after-return' && (latest === null || latest.state.kind === 'incomplete'))
      return refused('You can only resubmit work that needs another try.');
    const decision = mayResubmit(latest?.state ?? null);
    if (decision.kind === 'denied') return refused(decision.message);
    const text = nextText(subject.kata, latest);
    if ((await standaloneRevision(transaction, actor.id, text)) > revision) return changedElsewhere;
    const received = await submitWriting(transaction, {
      ...subject,
      accountId: actor.id,
      by: 'learner',
      prose,
      at: now(),
    });
    if (received.kind !== 'accepted') return received;
    await dropStandaloneDraft(transaction, actor.id, text);
    await tell(transaction, { kind: 'writing', id: received.id });
    return received;
  });
}
