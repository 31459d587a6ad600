/** Which incidents earn a cohort's points: what its managers see of them, and how they choose. */
import { z } from 'zod';
import type { Course } from '#content/course/course.ts';
import { earnsPoints, offersEnough, tooFewTicked, type Choosable } from '#content/course/incident-choice.ts';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { isPersonalIncident, ownSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { fieldLimits } from '#content/katas/outage-postmortem/structure.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { countAnalysers } from '#domain/work/writing/incidents.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { changeCourse, editSchema, type Changing } from '../assignment/change-course.ts';
import type { Unconfirmed } from '../assignment/preview.ts';
import { selectManagedCohort, type ManagedCohort } from '../cohort/managed.ts';

export interface IncidentChoice extends Choosable {
  ticked: boolean;
  /** Null for one of the catalogue. */
  own: { id: string; title: string } | null;
}

/** The cohort's own incidents, oldest first, then the catalogue's. Checks no policy. */
export async function readChoices(
  reading: Prisma.TransactionClient,
  cohortId: string,
  course: Course,
): Promise<IncidentChoice[]> {
  const select = { id: true, title: true, withdrawnAt: true };
  const ownIncidents = await reading.ownIncident.findMany({ where: { cohortId }, select, orderBy: { id: 'asc' } });
  return [
    ...ownIncidents.map(({ withdrawnAt, ...own }) => ({ slug: ownSlug(own.id), withdrawn: withdrawnAt !== null, own })),
    ...incidents.map(({ slug }) => ({ slug, withdrawn: false, own: null })),
  ].map((choice) => ({ ...choice, ticked: earnsPoints(course, choice.slug) }));
}

export interface CohortIncidents {
  cohort: ManagedCohort;
  /** `analysedBy`: how many of its learners have submitted an analysis in a mode that earns points. Zero while it is archived. */
  choices: (IncidentChoice & { analysedBy: number })[];
  /** Whether outages of learners' own choice earn points, and how many have such an analysis. */
  personal: { ticked: boolean; analyses: number };
  /** Such analyses of incidents that other cohorts set. They earn points here only while everything is ticked. */
  analysesFromElsewhere: number;
}

/** Null unless the cohort exists and the actor manages it. */
export async function selectOptionalCohortIncidents(actor: Actor, cohortId: string): Promise<CohortIncidents | null> {
  const cohort = await selectManagedCohort(actor, cohortId);
  if (cohort === null) return null;
  const course = await readCourse(database(), cohortId);
  const inPractice = course.assignments.some(({ definition, timed }) => definition.prose === 'analysis' && !timed);
  const counts = cohort.archived ? [] : await countAnalysers(asCohort(cohortId), { inPractice });
  const choices = await readChoices(database(), cohortId, course);
  const personal = counts.filter(({ slug }) => isPersonalIncident(slug));
  const foreign = counts.filter(
    ({ slug }) => !isPersonalIncident(slug) && !choices.some((choice) => choice.slug === slug),
  );
  return {
    cohort,
    choices: choices.map((choice) => ({
      ...choice,
      analysedBy: counts.find(({ slug }) => slug === choice.slug)?.learners ?? 0,
    })),
    personal: { ticked: course.personalIncidents, analyses: personal.length },
    analysesFromElsewhere: foreign.reduce((sum, { learners }) => sum + learners, 0),
  };
}

const slugs = z.array(z.string().max(fieldLimits.incident)).max(200);

/** The page sends only what its user changed, so it cannot untick an incident that a colleague has just added. */
const choiceSchema = editSchema.extend({
  tick: slugs,
  untick: slugs,
  /** Whether outages of learners' own choice earn points. */
  personal: z.boolean().optional(),
});

export type Chosen = { kind: 'done' } | Refused | Unconfirmed;

/** Saves the choice, and logs it. */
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
