/** The one way in which a page learns the titles of incidents outside the catalogue. */
import { cache } from 'react';
import { ownSlug, personalSlug, type IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { incidentsKnownTo, incidentsManagedBy } from '#domain/work/access/private-work.ts';
import { listStartedIncidents } from '#domain/work/writing/incidents.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { listOwnMemberships } from '../cohort/own-memberships.ts';
import { listReviewedTitles } from './personal.ts';

/** For `incidentName` and `writingName`. `cohortId` leaves out other cohorts' own. Read once per page. */
export const selectIncidentTitles = cache(async (actor: Actor, cohortId?: string): Promise<IncidentTitles> => {
  if (actor.siteHasOwnIncidents === false) return {};
  const rows = await database().ownIncident.findMany({
    where: { OR: [{ cohortId, ...incidentsKnownTo(actor) }, { accountId: actor.id }] },
    select: { id: true, accountId: true, title: true, withdrawnAt: true },
  });
  const hidden = await listHidden(
    actor,
    rows.flatMap(({ id, withdrawnAt }) => (withdrawnAt ? id : [])),
  );
  const instructs = (await listOwnMemberships(actor.id)).some(({ role }) => role === 'instructor');
  const reviewed = instructs ? await listReviewedTitles(actor) : [];
  const own = rows.filter(({ id, accountId }) => accountId === null && !hidden.includes(id));
  const personal = rows.filter(({ accountId }) => accountId !== null);
  return Object.fromEntries([
    ...own.map(({ id, title }) => [ownSlug(id), visibleText(title)] as const),
    ...personal.map(({ id, title }) => [personalSlug(id), visibleText(title)] as const),
    // A learner could otherwise pass their link off as that of an incident which the reviewer trusts.
    ...reviewed.map(({ id, title }) => [personalSlug(id), `Own choice: ${visibleText(title)}`] as const),
  ]);
});

/** Of these withdrawn incidents, the ids of those that the actor neither manages nor has started. */
async function listHidden(actor: Actor, withdrawn: string[]): Promise<string[]> {
  if (withdrawn.length === 0) return [];
  const [managed, started] = await Promise.all([
    database().ownIncident.findMany({
      where: { id: { in: withdrawn }, ...incidentsManagedBy(actor) },
      select: { id: true },
    }),
    listStartedIncidents(asViewer(actor)),
  ]);
  return withdrawn.filter((id) => !managed.some((one) => one.id === id) && !started.includes(ownSlug(id)));
}
