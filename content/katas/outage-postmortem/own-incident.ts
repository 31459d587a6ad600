/**
 * What anyone may know about an incident outside the catalogue: a cohort's own, which an instructor added, or a personal
 * one, which a learner chose. Attempts, analyses, exports and records hold only its slug, which says nothing but that it
 * exists. app/_server/cohorts/incident decides who learns more.
 */

const slugPattern = /^(own|personal)-([\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})$/;

function idOf(prefix: 'own' | 'personal', slug: string | null): string | null {
  const found = slugPattern.exec(slug ?? '');
  return found?.[1] === prefix ? found[2]! : null;
}

export const ownSlug = (id: string): string => `own-${id}`;
export const personalSlug = (id: string): string => `personal-${id}`;

/** The id in a slug of that kind. Null for any other string, so both are safe for outside input. */
export const ownIdOf = (slug: string | null): string | null => idOf('own', slug);
export const personalIdOf = (slug: string | null): string | null => idOf('personal', slug);

export const isOwnIncident = (slug: string | null): boolean => ownIdOf(slug) !== null;
export const isPersonalIncident = (slug: string | null): boolean => personalIdOf(slug) !== null;

/** Of either kind. Its rubric is the general one, which has no model answers. */
export const isAddedIncident = (slug: string | null): boolean => slugPattern.test(slug ?? '');

/** By slug, the titles of the added incidents that one reader may know. They are safe to show as they are. */
export type IncidentTitles = Readonly<Record<string, string>>;
