/** Picks a reviewer's next text when they ask for it, because colleagues move on while a page is open. */
import { z } from 'zod';
import type { Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { takeHold } from './holds.ts';
import { filterSchema, queueAddress, reviewAddress, type QueueFilter } from './queue-filter.ts';
import { listWaiting } from './waiting.ts';

type NextText = { kind: 'free' | 'all-held'; id: string } | { kind: 'none' };

/** Each colleague holds only one. */
const triedMax = 50;

/** Holds the first free text `after` this one, wrapping around. If colleagues hold them all, it names the oldest. */
export async function takeNextText(actor: Actor, filter: QueueFilter, after?: string): Promise<NextText> {
  const list = async () => (await listWaiting(actor, filter, { after, take: triedMax })).map(({ id }) => id);
  const ids = await list();
  // A colleague may have reviewed a text, and let go of it, since it was listed.
  for (const id of ids) if ((await takeHold(actor, id)) && (await list()).includes(id)) return { kind: 'free', id };
  if (after !== undefined) return takeNextText(actor, filter);
  return ids[0] === undefined ? { kind: 'none' } : { kind: 'all-held', id: ids[0] };
}

export type NextFound = { kind: 'done'; href: string } | Refused;

/** Without a free text, it leads to the queue's own page, which says why. */
export const findNextText = (caller: Caller, given: unknown): Promise<NextFound> =>
  answerJson(
    {
      schema: z.object({ filter: filterSchema, after: z.uuid() }),
      async act(actor, { filter, after }): Promise<NextFound> {
        const next = await takeNextText(actor, filter, after);
        return { kind: 'done', href: next.kind === 'free' ? reviewAddress(next.id, filter) : queueAddress(filter) };
      },
    },
    caller,
    given,
  );
