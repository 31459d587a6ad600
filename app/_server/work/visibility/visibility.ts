/**
 * Decides whether a page about old work may be shown. It tells missing work from temporarily hidden work, because the
 * difference matters to a learner. Another person's work counts as missing unless they share it.
 */
import { seesSubmitted } from '#server/cohorts/cohort/kept-work.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { isUuid } from '#server/uuid.ts';
import { listHidings } from './hiding.ts';
import { readsWork } from './own-incident.ts';
import { hidingOf, maySeeWork, maySeeOldWork, type Hiding } from './policy.ts';

export type Visibility =
  /** `owner`: the id of the account that owns the work. */
  | { kind: 'shown'; kata: string; attempt: string; owner: string }
  | { kind: 'hidden'; kata: string; by: Hiding }
  | { kind: 'unknown' };

const unknown: Visibility = { kind: 'unknown' };

/** `id` may be any string. An attempt that is not shared with the actor counts as unknown. */
export async function visibilityOfAttempt(actor: Actor, id: string): Promise<Visibility> {
  if (!isUuid(id)) return unknown;
  const row = await database().attempt.findUnique({
    where: { id },
    select: { id: true, accountId: true, kata: true, incident: true },
  });
  if (row === null) return unknown;
  const seen = maySeeWork(actor, row, { shared: await readsWork(actor, row) });
  return seen.kind === 'denied' ? unknown : visibilityOf(actor, { ...row, attempt: id });
}

/** `id` may be any string. A submission is hidden whenever its attempt is. */
export async function visibilityOfSubmission(actor: Actor, id: string): Promise<Visibility> {
  if (!isUuid(id)) return unknown;
  const row = await database().submission.findUnique({
    where: { id },
    select: { accountId: true, kata: true, attemptId: true, createdAt: true },
  });
  if (row === null) return unknown;
  const seen = maySeeWork(actor, row, { shared: await seesSubmitted(actor, row) });
  return seen.kind === 'denied' ? unknown : visibilityOf(actor, { ...row, attempt: row.attemptId });
}

/** The viewer's hidings cover their learners' work as well as their own. */
async function visibilityOf(
  actor: Actor,
  { kata, attempt, accountId: owner }: { kata: string; attempt: string; accountId: string },
): Promise<Visibility> {
  const hidings = await listHidings(actor);
  if (maySeeOldWork(hidings, { kata, attempt }).kind === 'allowed') return { kind: 'shown', kata, attempt, owner };
  return { kind: 'hidden', kata, by: hidingOf(hidings, kata)! };
}
