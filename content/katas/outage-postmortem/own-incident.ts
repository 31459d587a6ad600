/**
 * What anyone may know about an incident that an instructor added for a cohort. Attempts, analyses, exports and records
 * hold only its slug, which says nothing but that it exists. app/_server/incident decides who learns more.
 */

const slugPattern = /^own-([\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})$/;

export const ownSlug = (id: string): string => `own-${id}`;

/** The id in an own incident's slug. Null for any other string, so it is safe for outside input. */
export const ownIdOf = (slug: string | null): string | null => slugPattern.exec(slug ?? '')?.[1] ?? null;

export const isOwnIncident = (slug: string | null): boolean => ownIdOf(slug) !== null;

/** By slug, the titles of the own incidents that one reader may know. They are safe to show as they are. */
export type IncidentTitles = Readonly<Record<string, string>>;
