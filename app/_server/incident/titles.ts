/** The one way in which a page learns the titles of instructors' own incidents. */
import { cache } from 'react';
import { ownSlug, type IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { database } from '../database.ts';
import type { Actor } from '../session/actor.ts';
import { knownTo, managedBy } from './policy.ts';

/** For `incidentName` and `writingName`. `cohortId` keeps only that cohort's. Read once per page. */
export const selectIncidentTitles = cache(async (actor: Actor, cohortId?: string): Promise<IncidentTitles> => {
  const rows = await database().ownIncident.findMany({
    where: { cohortId, ...knownTo(actor) },
    select: { id: true, title: true, withdrawnAt: true },
  });
  const hidden = await listHidden(
    actor,
    rows.flatMap(({ id, withdrawnAt }) => (withdrawnAt ? id : [])),
  );
  const known = rows.filter(({ id }) => !hidden.includes(id));
  return Object.fromEntries(known.map(({ id, title }) => [ownSlug(id), visibleText(title)]));
});

/** Of these withdrawn incidents, the ids of those that the actor neither manages nor has started. */
async function listHidden(actor: Actor, withdrawn: string[]): Promise<string[]> {
  if (withdrawn.length === 0) return [];
  const [managed, started] = await Promise.all([
    database().ownIncident.findMany({ where: { id: { in: withdrawn }, ...managedBy(actor) }, select: { id: true } }),
    database().attempt.findMany({
      where: { accountId: actor.id, incident: { in: withdrawn.map(ownSlug) } },
      select: { incident: true },
    }),
  ]);
  return withdrawn.filter(
    (id) => !managed.some((one) => one.id === id) && !started.some(({ incident }) => incident === ownSlug(id)),
  );
}
