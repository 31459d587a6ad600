/** Puts people's names into spoken order, however the list stores them. */
import { trimEnd } from './cells.ts';

/** Suffixes that follow a comma but are not given names. */
const afterName = /^(jr|sr|ii|iii|iv|phd|md|msc|bsc|ma|ba|mba|esq)\.?$/i;

/** Turns "Lovelace, Ada" into "Ada Lovelace". */
export function sayName(name: string): string {
  const bare = trimEnd(name.replace(/^["'](.*)["']$/, '$1'), ' ;,|').trim();
  const [family = '', given = '', ...more] = bare.split(/\s*[,、，]\s*/);
  return given === '' || more.length > 0 || afterName.test(given) ? bare : joinName(given, family);
}

/** Chinese, Japanese and Korean names put the family name first. */
export function joinName(given: string, family: string): string {
  const eastern = /^[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}]/u.test(family);
  return (eastern ? [family, given] : [given, family]).filter((part) => part !== '').join(' ');
}
