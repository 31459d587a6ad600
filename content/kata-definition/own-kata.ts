/** Turns the row of a kata that instructors uploaded into a definition like ours. Pure. */
import type { Description } from '#contract/folder/description.ts';
import type { Language } from '#contract/language/languages.ts';
import { isEntryId } from '../concepts/concept.ts';
import { visibleText, visibleTitle, withoutTypesetting } from '../words/visible-text.ts';
import { folderKata, goalIds, type Described } from './folder-kata.ts';
import type { Kata } from './kata.ts';

/** An own kata has no place on the map, so that it changes no track and no next step. */
export type Listing = Omit<Described, 'slug' | 'sequelOf' | 'track' | 'buildsOn'>;

/** A title also names assignments, files and mails, whose filters would show a soft hyphen's code point. */
const plainTitle = (title: string): string => visibleText(withoutTypesetting(title)).trim() || visibleText(title);

/** Its texts are safe to read, but are still their author's. */
export const listingOf = (
  { title, shortTitle, summary, minutes, source, faults, concepts, rules }: Description,
  starters: readonly { language: Language }[] = [],
): Listing => ({
  title: plainTitle(title),
  ...(shortTitle !== undefined && { shortTitle: plainTitle(shortTitle) }),
  summary: visibleTitle(summary),
  minutes,
  ...(source !== undefined && { source: visibleTitle(source) }),
  faults,
  concepts: concepts.filter(isEntryId),
  goals: goalIds(rules),
  ...(starters.length > 0 && { starters: starters.map(({ language }) => language) }),
});

/** An `OwnKata` that has a version. */
export interface OwnKataRow {
  slug: string;
  cohort: string;
  name: string;
  version: number;
  listing: Listing;
  withdrawn: boolean;
  showsSolutions: boolean;
}

export const ownKata = ({ slug, listing, cohort, name, version, withdrawn, showsSolutions }: OwnKataRow): Kata => ({
  ...folderKata({ ...listing, slug }),
  own: { cohort, name, version, withdrawn, showsSolutions },
});
