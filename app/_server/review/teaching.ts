/** An actor's teaching role, which decides what the navigation bar offers and who can open the teachers' pages. */
import { notFound } from 'next/navigation';
import { cache } from 'react';
import { requireActor } from '../account/session.ts';
import type { Actor } from '../account/session.ts';
import { listOwnMemberships } from '../cohort/own-memberships.ts';
import { countWaiting } from './waiting.ts';

/** `waiting`: how many writings await this actor's review. */
export type Teaching = { instructs: boolean; waiting: number };

/** Instructors of archived cohorts count too, because they can reopen them. Read once per request and actor. */
export const selectTeaching: (actor: Actor) => Promise<Teaching> = cache(async (actor) => {
  const memberships = await listOwnMemberships(actor.id);
  if (!memberships.some(({ role }) => role === 'instructor')) return { instructs: false, waiting: 0 };
  return { instructs: true, waiting: await countWaiting(actor) };
});

/** Returns the actor if they teach or operate the installation. Everyone else gets a 404. */
export async function requireTeacher(): Promise<Actor> {
  const actor = await requireActor();
  if (!actor.operator && !(await selectTeaching(actor)).instructs) notFound();
  return actor;
}
