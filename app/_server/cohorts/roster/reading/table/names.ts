/** Puts people's names into spoken order, however the list stores them. */
import { trimEnd } from './cells.ts';

/** Suffixes follow a comma but are not given names. Ma and Ba are names unless they are in capitals. */
const isSuffix = (part: string): boolean =>
  /^(jr|sr|ii|iii|iv|ph\.?d|m\.d|m\.?sc|b\.?sc|mba|esq)\.?$/i.test(part) || /^(M\.?A|B\.?A|MD)\.?$/.test(part);

export const isTitle = (part: string): boolean => /^((dr|prof|mr|mrs|ms|mx|miss|herr|frau|mme|dra)\.? ?)+$/i.test(part);

export const isAffix = (part: string): boolean => isSuffix(part) || isTitle(part);

/** Chinese, Japanese and Korean names put the family name first. */
export const isEastern = (family: string): boolean =>
  /^[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}]/u.test(family);

/** A name that is a link comes with its address. */
export const withoutAddress = (cell: string): string => cell.replace(/ <[^<>]+>$/, '');

/** Student systems write a dash or a dot for a part that someone's name does not have. */
export const isNamePart = (part: string): boolean =>
  /[\p{L}\p{N}\ufffd]/u.test(part) && !/^(n\/a|NULL|FNU|LNU)$/.test(part.replace('N/A', 'n/a'));

/** Turns "Lovelace, Ada" into "Ada Lovelace", and "Whitlock, Dale, III" into "Dale Whitlock III". */
export function sayName(name: string): string {
  const bare = trimEnd(name.replace(/^["'](.*)["']$/, '$1'), ' ;,|').trim();
  const [, main = bare, note = ''] = /^([^()]+) (\([^()]*\))$/.exec(bare) ?? [];
  const [family = '', ...rest] = main.split(/\s*[,、，]\s*/);
  const [given, ...more] = rest.filter((part) => !isAffix(part));
  if (given === undefined || more.length > 0) return bare;
  const [, first = given, suffix = ''] = /^(.+) (Jr\.?|Sr\.?|II|III|IV)$/.exec(given) ?? [];
  const halves = isEastern(family) ? [family, first] : [first, family];
  return [...rest.filter(isTitle), ...halves, suffix, ...rest.filter(isSuffix), note].filter(isNamePart).join(' ');
}
