/** Saves which incidents earn a cohort's points, and logs it. */
import { z } from 'zod';
import { offersEnough, tooFewTicked } from '#content/course/incident-choice.ts';
import { fieldLimits } from '#content/katas/outage-postmortem/structure.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { changeCourse, type Changing } from '../assignment/change-course.ts';
import { editSchema } from '../assignment/edit-course.ts';
import type { Unconfirmed } from '../assignment/preview.ts';
import { readChoices } from './select-choice.ts';

const slugs = z.array(z.string().max(fieldLimits.incident)).max(200);

/** The page sends only what its user changed, so it cannot untick an incident that a colleague has just added. */
const choiceSchema = editSchema.extend({
  tick: slugs,
  untick: slugs,
  /** Whether outages of learners' own choice earn points. */
  personal: z.boolean().optional(),
});

export type Chosen = { kind: 'done' } | Refused | Unconfirmed;

export const choose = (actor: Caller, given: unknown): Promise<Chosen> =>
  answerJson(
    {
      schema: choiceSchema,
      invalid: 'This page is out of date. Reload it and try again.',
      act: (actor, choice) => changeCourse(actor, choice, (changing) => saveChoice(changing, choice)),
    },
    actor,
    given,
  );

async function saveChoice(
  { transaction, cohort, before, log }: Changing,
  { tick, untick, personal = before.personalIncidents }: z.infer<typeof choiceSchema>,
): Promise<Chosen> {
  const choices = await readChoices(transaction, cohort, before);
  if (![...tick, ...untick].every((slug) => choices.some((choice) => choice.slug === slug)))
    return refused(missing.incident);
  const ticked = choices.filter(({ slug, ticked }) => (ticked || tick.includes(slug)) && !untick.includes(slug));
  if (!offersEnough(ticked)) return refused(tooFewTicked);
  if (personal !== before.personalIncidents) {
    await transaction.cohort.update({ where: { id: cohort }, data: { personalIncidents: personal } });
    await log({ kind: 'personal-incidents-set', detail: { allowed: personal } });
  }
  if (choices.every((choice) => choice.ticked === ticked.includes(choice))) return { kind: 'done' };

  // Storing "all" as an empty list includes the incidents that later versions bring.
  const listed = ticked.length === choices.length ? [] : ticked;
  const incidents = listed.map(({ slug }) => slug);
  const titles = Object.fromEntries(listed.flatMap(({ slug, own }) => (own ? [[slug, own.title]] : [])));
  await transaction.cohort.update({ where: { id: cohort }, data: { incidents } });
  await log({ kind: 'incidents-chosen', detail: { incidents, titles } });
  return { kind: 'done' };
}
