/** Which texts reviewers have open, so that two colleagues do not mark the same one. */
import { z } from 'zod';
import { takeHold, takeNextText } from '#domain/work/writing/queue.ts';
import { listJudged } from '#domain/work/writing/versions.ts';
import { asViewer } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { filterSchema, queueAddress, reviewAddress } from './queue-filter.ts';

export type HoldRenewed = { kind: 'done'; heldElsewhere: boolean } | Refused;

export const renewHold = (caller: Caller, given: unknown): Promise<HoldRenewed> =>
  answerJson({ schema: z.object({ writing: z.uuid(missing.writing) }), act: renew }, caller, given);

async function renew(actor: Actor, { writing: id }: { writing: string }): Promise<HoldRenewed> {
  const [writing] = await listJudged(asViewer(actor), [id]);
  if (!writing?.instructs) return refused(missing.writing);
  return { kind: 'done', heldElsewhere: !(await takeHold(asViewer(actor), id)) };
}

export type NextFound = { kind: 'done'; href: string } | Refused;

/**
 * Picks the next text only when the reviewer asks, because colleagues move on while a page is open. Without a free text,
 * it leads to the queue's own page, which says why.
 */
export const findNextText = (caller: Caller, given: unknown): Promise<NextFound> =>
  answerJson(
    {
      schema: z.object({ filter: filterSchema, after: z.uuid() }),
      async act(actor, { filter, after }): Promise<NextFound> {
        const next = await takeNextText(asViewer(actor), filter, after);
        return { kind: 'done', href: next.kind === 'free' ? reviewAddress(next.id, filter) : queueAddress(filter) };
      },
    },
    caller,
    given,
  );
