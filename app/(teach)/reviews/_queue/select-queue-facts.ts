/** Reads what the queue's filter offers. */
import { listOwnMemberships } from '#server/cohort/own-memberships.ts';
import { selectIncidentTitles } from '#server/incident/titles.ts';
import { tallyWaiting } from '#server/review/waiting.ts';
import type { Actor } from '#server/session/actor.ts';
import type { QueueFacts } from './filter-menus.ts';

export async function selectQueueFacts(actor: Actor): Promise<QueueFacts> {
  const [tallies, memberships, titles] = await Promise.all([
    tallyWaiting(actor),
    listOwnMemberships(actor.id),
    selectIncidentTitles(actor),
  ]);
  return { tallies, titles, cohorts: memberships.filter(({ role, archived }) => role === 'instructor' && !archived) };
}
