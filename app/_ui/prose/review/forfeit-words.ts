/** Why a text earns no points, for its writer and for its reviewer. Pure. */
import type { Forfeit } from '#content/course/keys.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { listedNames } from '#ui/text/listed-names.ts';

export const argumentForfeitWords =
  'You’ve seen the argument’s model answer, so a new argument earns no points. Only an instructor can give you those.';

export function forfeitWords({ of, cohorts }: Forfeit, reader: 'writer' | 'reviewer'): string {
  const isWriter = reader === 'writer';
  const key = isWriter ? 'the model answer' : 'the key';
  const cause =
    of === 'this'
      ? `${isWriter ? 'You' : 'The author'} wrote this after seeing ${key}, so it`
      : `${isWriter ? 'You have' : 'The author has'} since seen ${key}, so a new version`;
  const names = listedNames(cohorts.map(({ name }) => `“${visibleText(name)}”`));
  return `${cause} earns no points in ${names}. Earlier marks stay, and the completion standard isn’t affected.`;
}
