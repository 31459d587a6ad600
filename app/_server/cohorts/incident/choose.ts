/** Saves which incidents earn a cohort's points, and logs it. */
import { z } from 'zod';
import { offersEnough, tooFewTicked } from '#content/course/incident-choice.ts';
import { fieldLimits } from '#content/katas/outage-postmortem/structure.ts';
import { confirmationSchema } from '#contract/teaching/point-changes.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { changeCourse } from '../assignment/change-course.ts';
import type { Unconfirmed } from '../assignment/preview.ts';
import { refusalToLead } from '../cohort/managed.ts';
import { readChoices } from './select-choice.ts';

const slugs = z.array(z.string().max(fieldLimits.incident)).max(200);

/** The page sends only what its user changed, so it cannot untick an incident that a colleague has just added. */
const choiceSchema = z.object({
  cohort: z.uuid(),
  tick: slugs,
  untick: slugs,
  /** Whether outages of learners' own choice earn points. */
  personal: z.boolean().optional(),
  confirmation: confirmationSchema,
});

export type Chosen = { kind: 'done' } | Refused | Unconfirmed;

export const choose = (actor: Caller, given: unknown): Promise<Chosen> =>
  answerJson(
    {
      schema: choiceSchema,
      invalid: 'This page is out of date. Reload it and try again.',
      act: async (actor, choice) => (await refusalToLead(actor, choice.cohort)) ?? saveChoice(actor, choice),
    },
    actor,
    given,
  );

const saveChoice = (
  actor: Actor,
  { cohort, tick, untick, personal, confirmation }: z.infer<typeof choiceSchema>,
): Promise<Chosen> =>
  changeCourse({ cohort, confirmation }, async (transaction): Promise<Chosen> => {
    const choices = await readChoices(transaction, cohort);
    if (![...tick, ...untick].every((slug) => choices.some((choice) => choice.slug === slug)))
      return refused(missing.incident);
    const ticked = choices.filter(({ slug, ticked }) => (ticked || tick.includes(slug)) && !untick.includes(slug));
    if (!offersEnough(ticked)) return refused(tooFewTicked);
    if (personal !== undefined) await allowPersonal(transaction, actor, cohort, personal);
    if (choices.every((choice) => choice.ticked === ticked.includes(choice))) return { kind: 'done' };

    // Storing "all" as an empty list includes the incidents that later versions bring.
    const listed = ticked.length === choices.length ? [] : ticked;
    const incidents = listed.map(({ slug }) => slug);
    const titles = Object.fromEntries(listed.flatMap(({ slug, own }) => (own ? [[slug, own.title]] : [])));
    await transaction.cohort.update({ where: { id: cohort }, data: { incidents } });
    await keepChange(transaction, { kind: 'incidents-chosen', detail: { incidents, titles }, by: actor.id, cohort });
    return { kind: 'done' };
  });

async function allowPersonal(transaction: Prisma.TransactionClient, actor: Actor, cohort: string, allowed: boolean) {
  const { count } = await transaction.cohort.updateMany({
    where: { id: cohort, personalIncidents: !allowed },
    data: { personalIncidents: allowed },
  });
  if (count > 0)
    await keepChange(transaction, { kind: 'personal-incidents-set', detail: { allowed }, by: actor.id, cohort });
}
