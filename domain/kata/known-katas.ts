/** The katas that one reader may know of: ours, and some that cohorts uploaded. */
import { catalogue, findKata } from '#content/catalogue.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';

export interface KnownKatas {
  /** Ours in learning order, then the own ones by title. */
  all: readonly Kata[];
  /** `slug` may be any string. Undefined for a kata that the reader may not know of. */
  find: (slug: string) => Kata | undefined;
  /** It tells nothing about a kata that `find` does not return. */
  titleOf: (slug: string) => string;
}

export function knownKatasWith(own: readonly Kata[]): KnownKatas {
  const find = (slug: string): Kata | undefined => findKata(slug) ?? own.find((kata) => kata.slug === slug);
  return {
    all: [...catalogue, ...own.toSorted((one, other) => one.title.localeCompare(other.title))],
    find,
    // Work outlives the catalogue, and a slug of ours is a fair name.
    titleOf: (slug) => find(slug)?.title ?? (isOwnKata(slug) ? 'Another course’s kata' : slug),
  };
}

/** What a visitor knows. Use it only for what no own kata has, such as the standard, written work and levels. */
export const publicKatas: KnownKatas = knownKatasWith([]);
