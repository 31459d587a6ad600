/** A reader's access to the conversations on a submission. Every read and every change starts here. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Discussion, Side } from '#contract/teaching/conversation.ts';
import { isUuid } from '#domain/uuid.ts';
import { hidingOfComments, type Hiding } from '#domain/work/access/hiding.ts';
import { knowsSubject } from '#domain/work/access/private-work.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import { listOwnCohorts } from '#server/cohorts/cohort/own-memberships.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';

export interface ConversationAccess {
  submission: { id: string; accountId: string; kata: string };
  side: Side;
  /** Those with which the learner shares their work. An instructor gets only their own, and an operator all. */
  cohorts: Discussion['cohorts'];
  /** What hides the comments from the reader for now. */
  hiding: Hiding | undefined;
}

/** Null if there is no such submission, or its author shares nothing with the actor. `id` may be any string. */
export async function selectConversationAccess(actor: Actor, id: string): Promise<ConversationAccess | null> {
  if (!isUuid(id)) return null;
  const submission = await database().submission.findUnique({
    where: { id },
    select: { id: true, accountId: true, kata: true },
  });
  if (submission === null) return null;
  const side = submission.accountId === actor.id ? 'learner' : 'instructor';
  const [cohorts, hidings] = await Promise.all([listCohorts(actor, submission), listHidings(asViewer(actor))]);
  if (side === 'instructor' && (cohorts.length === 0 || !(await knowsSubject(asViewer(actor), submission))))
    return null;
  return { submission, side, cohorts, hiding: hidingOfComments(hidings, submission.kata) };
}

/** Those that the actor instructs come first, then the one that the learner joined last. An own kata has only its own. */
async function listCohorts(
  actor: Actor,
  { accountId, kata }: ConversationAccess['submission'],
): Promise<ConversationAccess['cohorts']> {
  const rows = await database().$queryRaw<{ id: string; name: string; instructs: boolean }[]>`
    select c.id, c.name, exists (
      select from "Membership" where "cohortId" = c.id and "accountId" = ${actor.id}::uuid
        and role = 'instructor' and "leftAt" is null) as instructs
    from "Membership" m join "Cohort" c on c.id = m."cohortId"
    where m."accountId" = ${accountId}::uuid and m.role = 'learner' and m."leftAt" is null
      and m."sharesSince" is not null and c."closedAt" is null
      and c.id = coalesce((select "cohortId" from "OwnKata" where slug = ${kata}), c.id)
    order by instructs desc, m."joinedAt" desc, c.id`;
  const seesAll = actor.operator || actor.id === accountId;
  return rows.filter(({ instructs }) => instructs || seesAll).map(({ id, name }) => ({ id, name }));
}

/** Whether a learner can ask for help now, about any submission of theirs on this kata that they can see. */
export async function canAsk(actor: Actor, { own }: Pick<Kata, 'own'> = {}): Promise<boolean> {
  const cohorts = await listOwnCohorts(actor.id);
  return (
    cohorts.some(({ id, shares }) => shares && id === (own?.cohort ?? id)) &&
    !hidingOfComments(await listHidings(asViewer(actor)))
  );
}
