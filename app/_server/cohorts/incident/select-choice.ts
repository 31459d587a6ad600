/** What a cohort's managers see of its incidents. */
import type { Course } from '#content/course/course.ts';
import { earnsPoints, type Choosable } from '#content/course/incident-choice.ts';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { isPersonalIncident, ownSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { countAnalysers } from '#domain/work/writing/incidents.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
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
  /** `analysedBy`: how many of its learners have submitted a timed analysis. Zero while the cohort is archived. */
  choices: (IncidentChoice & { analysedBy: number })[];
  /** Whether outages of learners' own choice earn points, and how many have a timed analysis. */
  personal: { ticked: boolean; analyses: number };
  /** Timed analyses of incidents that other cohorts set. They earn points here only while everything is ticked. */
  analysesFromElsewhere: number;
}

/** Null unless the cohort exists and the actor manages it. */
export async function selectOptionalCohortIncidents(actor: Actor, cohortId: string): Promise<CohortIncidents | null> {
  const cohort = await selectManagedCohort(actor, cohortId);
  if (cohort === null) return null;
  const [course, counts] = await Promise.all([
    readCourse(database(), cohortId),
    cohort.archived ? [] : countAnalysers(asCohort(cohortId)),
  ]);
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
