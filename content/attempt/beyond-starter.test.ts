import { expect, it } from 'vitest';
import { languageTraits } from '#contract/language/languages.ts';
import { catalogue } from '../catalogue.ts';
import { readKataTexts } from '../kata-files/read-kata.ts';
import { addsNoCode } from './beyond-starter.ts';

it.each(catalogue.flatMap(({ slug, languages }) => languages.map((language) => [slug, language] as const)))(
  'white space and comments add no code to the starters of %s in %s, but one name does',
  async (slug, language) => {
    const { starters, signatures } = await readKataTexts(slug);
    const { line, block: [open, close] = ['"""', '"""'] } = languageTraits[language].comments;
    for (const starter of [starters[language]!, signatures[language]!]) {
      const same = [
        '',
        `\uFEFF\n${starter.replaceAll('\n', ' \r\n')}\t`,
        `${line} I don't know "why\n${starter}${line}`,
        `${open} a plan\nin two lines ${close}\n${starter}${open} and half of`,
        starter.replaceAll(new RegExp(`^\\s*${line}.*`, 'gm'), ''),
      ];
      expect(same.filter((source) => !addsNoCode(source, starter, language))).toEqual([]);
      const other = [`${starter}x`, `${starter}${line} note\rx`, `${open}${close}x\n${starter}`];
      expect(other.filter((source) => addsNoCode(source, starter, language))).toEqual([]);
    }
  },
);

it('a comment’s mark inside a string hides no code', () => {
  expect(addsNoCode('get("https://a"); pay();', 'get("https://a");', 'javascript')).toBe(false);
  expect(addsNoCode('get("#"); pay()', 'get("#")', 'python')).toBe(false);
});
