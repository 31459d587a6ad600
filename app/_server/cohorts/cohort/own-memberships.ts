/** The cohorts that a user is in. A page asks several questions about them, which one statement answers. */
import {
  learnsIn,
  listMemberships,
  ownCourses,
  type BriefMembership,
  type OwnCourse,
  type OwnMembership,
} from '#domain/work/access/own-courses.ts';
import { asViewer } from '#server/readers.ts';

export const listOwnMemberships = (id: string): Promise<readonly OwnMembership[]> => listMemberships(asViewer({ id }));

/** The open cohorts in which the user is a learner. */
export const listOwnCohorts = async (accountId: string): Promise<OwnMembership[]> =>
  (await listOwnMemberships(accountId)).filter(learnsIn);

export const listOwnCourses = (accountId: string): Promise<OwnCourse[]> =>
  listOwnMemberships(accountId).then(ownCourses);

/**
 * The ids of the open cohorts that someone instructs, or none if they also learn in an open cohort. Such a person has
 * dates to meet and points to earn, so the site treats them as a learner first.
 */
export function onlyTeaches(places: readonly BriefMembership[]): string[] {
  const open = places.filter(({ archived }) => !archived);
  return open.every(({ role }) => role === 'instructor') ? open.map(({ id }) => id) : [];
}
