/** The one way in which a page learns the titles of instructors' own incidents. */
import { cache } from 'react';
import { ownSlug, type IncidentTitles } from '../../../content/katas/outage-postmortem/own-incident.ts';
import { visibleText } from '../../../content/words/visible-text.ts';
import type { Actor } from '../account/actor.ts';
import { database } from '../database.ts';
import { knownTo } from './policy.ts';

/** For `incidentName` and `writingName`. `cohortId` keeps only that cohort's. Read once per page. */
export const selectIncidentTitles = cache(async (actor: Actor, cohortId?: string): Promise<IncidentTitles> => {
  const rows = await database().ownIncident.findMany({
    where: { cohortId, ...knownTo(actor) },
    select: { id: true, title: true },
  });
  return Object.fromEntries(rows.map(({ id, title }) => [ownSlug(id), visibleText(title)]));
});
