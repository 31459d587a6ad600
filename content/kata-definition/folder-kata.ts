/** Turns a folder's kata.json into an entry of the catalogue. Browsers load this, so it imports no schema. Pure. */
import type { Description } from '#contract/folder/description.ts';
import { schedulesMax } from '#contract/folder/limits.ts';
import { goalStages, stagesFor } from '#contract/folder/stages.ts';
import type { TrackId } from '#contract/folder/tracks.ts';
import { type Language, languages } from '#contract/language/languages.ts';
import type { EntryId } from '../concepts/concept.ts';
import type { Kata } from './kata.ts';

/** What the catalogue reads of a description, whether or not the schema has filled in its defaults. */
export type Described = Pick<
  Description,
  'slug' | 'sequelOf' | 'buildsOn' | 'title' | 'shortTitle' | 'summary' | 'minutes' | 'source'
> & {
  faults: readonly string[];
  concepts?: readonly string[];
  track?: string;
  /** The ids of its goals' stages, in order. It is a list because PostgreSQL would reorder the keys of `rules`. */
  goals?: readonly string[];
  /** The languages of its own starters, if it has any. A folder that we ship has all or none. */
  starters?: readonly Language[];
};

/** `rules` are those of a kata.json. */
export const goalIds = (rules: Record<string, { title: string; goal?: string | undefined }>): string[] =>
  goalStages(rules).map(({ id }) => id);

export const stageIds = ({ faults, goals = [] }: Pick<Described, 'faults' | 'goals'>): string[] => [
  ...stagesFor(faults).map(({ id }) => id),
  ...goals,
];

export const folderKata = (described: Described): Kata => ({
  slug: described.slug,
  inFolder: true,
  ...(described.sequelOf !== undefined && { sequelOf: described.sequelOf }),
  ...(described.track !== undefined && { track: described.track as TrackId }),
  ...(described.buildsOn !== undefined && { buildsOn: described.buildsOn }),
  title: described.title,
  shortTitle: described.shortTitle ?? described.title,
  summary: described.summary,
  limitMinutes: described.minutes,
  stages: stageIds(described),
  languages: described.starters ?? languages,
  ...(described.source !== undefined && { source: described.source }),
  schedules: schedulesMax,
  // katas.test.ts holds the shipped folders to the glossary's ids.
  concepts: (described.concepts ?? []) as readonly EntryId[],
  required: false,
});
