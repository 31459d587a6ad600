/** The slugs of the katas that instructors upload. Such a slug is random, so it tells nothing about its kata. */

export const ownPrefix = 'own-';

/** `slug` may be any string. */
export const isOwnKata = (slug: string): boolean => /^own-[\da-f]{12}$/.test(slug);
