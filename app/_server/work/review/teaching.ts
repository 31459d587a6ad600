/** An actor's teaching role, which decides what the navigation bar offers and who can open the teachers' pages. */
import { notFound } from 'next/navigation';
import { cache } from 'react';
import { countWaiting } from '#domain/work/writing/queue.ts';
import { listOwnMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import { asViewer } from '#server/readers.ts';
import { requireActor, type Actor } from '#server/requests/session/session.ts';

/** `waiting`: how many writings await this actor's review. */
export type Teaching = { instructs: boolean; waiting: number };

/** Archived cohorts count too, because their instructors can reopen them. */
const listInstructed = async (actor: Actor): Promise<string[]> =>
  (await listOwnMemberships(actor.id)).flatMap(({ id, role }) => (role === 'instructor' ? id : []));

/** Read once per request and actor. */
export const selectTeaching: (actor: Actor) => Promise<Teaching> = cache(async (actor) => {
  const instructs = (await listInstructed(actor)).length > 0;
  return { instructs, waiting: instructs ? await countWaiting(asViewer(actor)) : 0 };
});

/** Most instructors have one cohort, and the navigation bar has then counted its texts already. */
export async function countWaitingIn(actor: Actor, cohort: string): Promise<number> {
  const [first, ...others] = await listInstructed(actor);
  if (first === cohort && others.length === 0) return (await selectTeaching(actor)).waiting;
  return countWaiting(asViewer(actor), { cohort });
}

/** Returns the actor if they teach or operate the installation. Everyone else gets a 404. */
export async function requireTeacher(): Promise<Actor> {
  const actor = await requireActor();
  if (!actor.operator && (await listInstructed(actor)).length === 0) notFound();
  return actor;
}
