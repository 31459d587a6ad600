/** Withdraws an own incident or offers it again. Its tick, its open attempts and its analyses stay as they are. */
import { offersEnough } from '#content/course/incident-choice.ts';
import { now } from '#domain/clock.ts';
import { missing, refused } from '#server/refusal.ts';
import type { Outcome } from '#server/requests/request/form-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { changeCourse } from '../assignment/change-course.ts';
import { readChoices } from './select-choice.ts';
import { selectOptionalEdited } from './select-own.ts';

export async function setWithdrawn(actor: Actor, id: string, withdrawn: boolean): Promise<Outcome> {
  const incident = await selectOptionalEdited(actor, id);
  if (incident === null) return refused(missing.incident);
  const { cohortId: cohort, fields } = incident;
  const done = { kind: 'done', message: withdrawn ? 'Withdrawn.' : 'Learners can start it again.' } as const;
  return changeCourse(actor, { cohort }, async ({ transaction, before, log }) => {
    const choices = await readChoices(transaction, cohort, before);
    if (choices.some((choice) => choice.own?.id === id && choice.withdrawn === withdrawn)) return done;
    if (withdrawn && !offersEnough(choices.filter(({ own, ticked }) => ticked && own?.id !== id)))
      return refused('Tick another incident first. Learners need two that they can start.');
    await transaction.ownIncident.update({ where: { id }, data: { withdrawnAt: withdrawn ? now() : null } });
    await log({ kind: withdrawn ? 'incident-withdrawn' : 'incident-offered', detail: { title: fields.title } });
    return done;
  });
}
