/** Reads what the queue's filter offers. */
import { listOwnMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import { selectIncidentTitles } from '#server/cohorts/incident/titles.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { tallyWaiting } from '#server/work/review/waiting.ts';
import type { QueueFacts } from './filter-menus.ts';

export async function selectQueueFacts(actor: Actor): Promise<QueueFacts> {
  const [tallies, memberships, titles] = await Promise.all([
    tallyWaiting(actor),
    listOwnMemberships(actor.id),
    selectIncidentTitles(actor),
  ]);
  return { tallies, titles, cohorts: memberships.filter(({ role, archived }) => role === 'instructor' && !archived) };
}
