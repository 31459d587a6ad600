/**
 * Narrows sharing for work on an own incident. An analysis and its drafts quote and retell the incident, so the
 * learner's other cohorts learn only that it exists, and its state.
 */
import { isOwnIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import { seesWorkOf } from '../cohort/sharing.ts';
import { database } from '../database.ts';
import { managesIncident } from '../incident/select-own.ts';
import type { Actor } from '../session/actor.ts';
import { isUuid } from '../uuid.ts';

/** Whether sharing lets the actor read the text of someone else's attempt or writing. */
export const readsWork = async (actor: Actor, work: { accountId: string; incident: string | null }): Promise<boolean> =>
  (await seesWorkOf(actor, work.accountId)) &&
  (!isOwnIncident(work.incident) || (await managesIncident(actor, work.incident)));

/** Whether the actor's pages list this work, although they may not read it. The id may be any string. */
export async function isWithheld(actor: Actor, work: { attempt: string } | { writing: string }): Promise<boolean> {
  const id = 'attempt' in work ? work.attempt : work.writing;
  if (!isUuid(id)) return false;
  const query = { where: { id }, select: { accountId: true, incident: true } } as const;
  const row = await ('attempt' in work ? database().attempt.findUnique(query) : database().writing.findUnique(query));
  if (row === null || !isOwnIncident(row.incident)) return false;
  return (await seesWorkOf(actor, row.accountId)) && !(await managesIncident(actor, row.incident));
}
