/** Reads what the queue's filter offers. */
import type { Actor } from '../../../_server/account/actor.ts';
import { listOwnMemberships } from '../../../_server/cohort/own-memberships.ts';
import { selectIncidentTitles } from '../../../_server/incident/titles.ts';
import { tallyWaiting } from '../../../_server/review/waiting.ts';
import type { QueueFacts } from './filter-menus.ts';

export async function selectQueueFacts(actor: Actor): Promise<QueueFacts> {
  const [tallies, memberships, titles] = await Promise.all([
    tallyWaiting(actor),
    listOwnMemberships(actor.id),
    selectIncidentTitles(actor),
  ]);
  return { tallies, titles, cohorts: memberships.filter(({ role, archived }) => role === 'instructor' && !archived) };
}
