/** Tells those who only teach from those who also have a course to take. Pure. */
import type { OwnMembership } from './own-memberships.ts';

export type Place = Pick<OwnMembership, 'id' | 'role' | 'archived'>;

/**
 * The ids of the open cohorts that someone instructs, or none if they also learn in an open cohort. Such a person has
 * dates to meet and points to earn, so the site treats them as a learner first.
 */
export function onlyTeaches(places: readonly Place[]): string[] {
  const open = places.filter(({ archived }) => !archived);
  return open.every(({ role }) => role === 'instructor') ? open.map(({ id }) => id) : [];
}
