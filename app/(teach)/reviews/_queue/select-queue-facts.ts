/** Reads what the queue's filter offers. */
import { tallyWaiting } from '#domain/work/writing/queue.ts';
import { listOwnMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import { selectIncidentTitles } from '#server/cohorts/incident/titles.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { QueueFacts } from './filter-menus.ts';

export async function selectQueueFacts(actor: Actor): Promise<QueueFacts> {
  const [tallies, memberships, titles] = await Promise.all([
    tallyWaiting(asViewer(actor)),
    listOwnMemberships(actor.id),
    selectIncidentTitles(actor),
  ]);
  return { tallies, titles, cohorts: memberships.filter(({ role, archived }) => role === 'instructor' && !archived) };
}
