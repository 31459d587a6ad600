/**
 * Narrows sharing for work on an own incident. An analysis and its drafts quote and retell the incident, so the
 * learner's other cohorts learn only that it exists, and its state. So does an operator, if the incident is personal.
 */
import { isOwnIncident, isPersonalIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import { readsWorkOn, seesSubmitted, selectAttemptOwner, type Submitted } from '#server/cohorts/cohort/kept-work.ts';
import { seesWorkOf } from '#server/cohorts/cohort/sharing.ts';
import { managesIncident } from '#server/cohorts/incident/select-own.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { isUuid } from '#server/uuid.ts';

/** Whether sharing lets the actor read the text of someone else's attempt. */
export const readsWork = async (
  actor: Actor,
  work: { id: string; accountId: string; kata: string; incident: string | null },
): Promise<boolean> => (await selectAttemptOwner(actor, work)) !== null && (await knowsIncident(actor, work));

/** The same for a submitted text, which may have stayed with a cohort that its writer has left. */
export const readsWriting = async (actor: Actor, writing: Submitted & { incident: string | null }): Promise<boolean> =>
  // An argument's later versions name its attempt too, but are no part of a sitting.
  (await seesSubmitted(actor, { ...writing, attemptId: null })) && (await knowsIncident(actor, writing));

/** Whether its incident lets the actor read work that is shared with them. */
export async function knowsIncident(
  actor: Actor,
  { accountId, incident }: { accountId: string; incident: string | null },
): Promise<boolean> {
  // Only reviewers read work on a personal incident, and an operator reviews only the cohorts that they instruct.
  if (isPersonalIncident(incident)) return !actor.operator || seesWorkOf({ ...actor, operator: false }, accountId);
  return !isOwnIncident(incident) || managesIncident(actor, incident);
}

/** Whether the actor's pages list this work, although they may not read it. The id may be any string. */
export async function isWithheld(actor: Actor, work: { attempt: string } | { writing: string }): Promise<boolean> {
  const id = 'attempt' in work ? work.attempt : work.writing;
  if (!isUuid(id)) return false;
  if ('attempt' in work) {
    const attempt = await database().attempt.findUnique({ where: { id } });
    if (attempt === null) return false;
    const isKnown = (await knowsIncident(actor, attempt)) && (await readsWorkOn(actor, attempt.kata));
    return !isKnown && seesWorkOf(actor, attempt.accountId);
  }
  const writing = await database().writing.findUnique({ where: { id }, omit: { text: true } });
  return writing !== null && !(await knowsIncident(actor, writing)) && seesSubmitted(actor, writing);
}
