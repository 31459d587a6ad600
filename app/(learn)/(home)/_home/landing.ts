/** Where the site's root leads. Pure. */
import type { BriefMembership } from '#domain/work/access/own-courses.ts';
import { onlyTeaches } from '#server/cohorts/cohort/own-memberships.ts';

/** An instructor's open cohort, or the list if they have several. Null for everyone who stays with the katas. */
export function landingOf(places: readonly BriefMembership[]): string | null {
  const [first, second] = onlyTeaches(places);
  if (first === undefined) return null;
  return second === undefined ? `/cohorts/${first}` : '/cohorts';
}
