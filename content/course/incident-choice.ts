/** Which incidents earn a cohort's points. Pure. */
import { isOwnIncident, isPersonalIncident } from '../katas/outage-postmortem/own-incident.ts';
import type { Course } from './course.ts';

/** The requirement asks for analyses of two different incidents. */
const leastTicked = 2;

/** One of the catalogue's incidents, or of the cohort's own. */
export interface Choosable {
  slug: string;
  withdrawn: boolean;
}

/** `stored` is `Cohort.incidents`, where an empty list means all. */
export const isTicked = (stored: readonly string[], slug: string): boolean =>
  stored.length === 0 || stored.includes(slug);

/** For a course, or a cohort's columns. "All" never includes personal incidents, which have a tick of their own. */
export const earnsPoints = (
  { incidents, personalIncidents = false }: { incidents: readonly string[] | null; personalIncidents?: boolean },
  slug: string,
): boolean => (isPersonalIncident(slug) ? personalIncidents : isTicked(incidents ?? [], slug));

/**
 * A course keeps an incident's key closed if it earns points, at any date. An instructor who has picked or added
 * the incident means it to earn some, even if the assignment is still to come.
 */
export const closesKey = (course: Course, kata: string, slug: string): boolean =>
  earnsPoints(course, slug) &&
  (course.incidents !== null || isOwnIncident(slug) || course.assignments.some((one) => one.kata === kata));

/** Whether a learner who starts today can still earn the points. */
export const offersEnough = (ticked: readonly Choosable[]): boolean =>
  ticked.filter(({ withdrawn }) => !withdrawn).length >= leastTicked;

export const tooFewTicked =
  'Tick at least two incidents that learners can start. They must analyse two different ones.';
