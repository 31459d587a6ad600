/** What the names of a kata's columns begin with. Pure. */
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';

/** Whether a file might already have columns under this name. */
const isTaken = (name: string): boolean =>
  publicKatas.find(name) !== undefined || isOwnKata(name) || /^requirement-\d+$/.test(name);

/** `name` is that of an own kata, whose slug would tell a reader nothing. No other kata of its cohort has it. */
export const columnStemOf = (slug: string, name?: string): string =>
  (name === undefined || isTaken(name) ? slug : name).replaceAll('-', '_');
