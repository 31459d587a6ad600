import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Language } from '#contract/language/languages.ts';
import { bespokeKatas, folderKatas } from '../catalogue.ts';
import { guidedRules } from '../kata-text/prompt-outline.ts';
import { sectionSource } from '../kata-text/sections.ts';
import { promptFaults, sectionsText } from '../testing/prompt-faults.ts';
import { furtherLanguagesOf } from '../testing/solutions.ts';
import { findRule, readShippedMaterial, type Worded } from './material.ts';
import { readTable } from './read-vocabulary.ts';

/** Names in camelCase, error codes, and JavaScript's own words. */
const javaScript =
  /\b(?:[a-z]+[A-Z]\w*|[A-Z]+_[A-Z]+|null|undefined|arrays?|promises|Math|Node\.js|Prettier|exports?|constructor|resolve[sd] to)\b|(?<!-)\breject(?:s|ing)?\b|`(?:true|false|from|to)`/g;
/** The words of those that another language has too. */
const shared: Partial<Record<Language, string[]>> = { go: ['`true`', '`false`', '`from`', '`to`'] };
/** DynamoDB's time to live is an attribute, which is data and keeps its spelling in every language. */
const attribute = '`expiresAt`';

const sourceIn = ({ prompt, hints, steps }: Worded): string =>
  [prompt.short[0]!.text.source, ...[...hints, ...steps.flatMap(({ sections }) => sections)].map(sectionSource)].join(
    '\n',
  );

describe.each(
  bespokeKatas.flatMap((kata) => furtherLanguagesOf(kata).map((language) => ({ slug: kata.slug, language }))),
)('$slug in $language', async ({ slug, language }) => {
  const folder = join(import.meta.dirname, '../katas', slug);
  const material = await readShippedMaterial(slug);
  const { texts, rules } = material;
  const worded = material.textsIn(language);
  const withoutStartersFields = (text: string) =>
    text.replaceAll(/`(\w\.\w+)`/g, (code, field: string) => (texts.starters[language]!.includes(field) ? '' : code));
  const javaScriptIn = (text: string) =>
    (withoutStartersFields(text).replaceAll(attribute, '').match(javaScript) ?? []).filter(
      // A step names the starter's own functions, which Go spells in camelCase too.
      (word) =>
        !shared[language]?.includes(word) && !new RegExp(`func (\\(.*\\) )?${word}\\(`).test(texts.starters[language]!),
    );

  test('the prompt, the hints and the steps use no JavaScript terms', () => {
    expect(javaScriptIn(sourceIn(worded).replaceAll(/<!--.*?-->/g, ''))).toEqual([]);
  });

  test('the rules use no JavaScript terms', () => {
    const words = rules
      .map(({ id }) => findRule(material, id, language)!)
      .flatMap(({ title, explanation, source }) => [title, explanation, source])
      .join('\n');
    expect(javaScriptIn(words)).toEqual([]);
  });

  test('the prompt keeps its markers and its budget of words', () => {
    expect(
      promptFaults(
        worded,
        rules.map(({ id }) => id),
      ),
    ).toEqual([]);
  });

  test('the contract declares every name in the language’s vocabulary', () => {
    const declared = texts.contracts[language]!.match(/\w+/g);
    const own = readTable(folder, language);
    const family = own.extends === undefined ? own : readTable(join(folder, '../../families', own.extends), language);
    for (const name of Object.values({ ...family.names, ...own.names }))
      expect(declared).toEqual(expect.arrayContaining(name.match(/\w+/g)!));
  });

  test('every phrase that the vocabulary rewords occurs in the prompt, a hint or a step', () => {
    for (const phrase of Object.keys(readTable(folder, language).texts))
      expect(sourceIn(material.textsIn('typescript'))).toContain(phrase);
  });

  test('TypeScript’s texts stay as they are written', () => {
    const { prompt, hints, steps } = material.textsIn('typescript');
    expect([prompt.short[0]!.text.source, hints.map(sectionSource), steps]).toEqual([
      texts.prompt,
      texts.hints,
      material.steps,
    ]);
  });
});

test.each(folderKatas)('the fine print of $slug loses its JavaScript terms, and no marker', async (kata) => {
  const material = await readShippedMaterial(kata.slug);
  for (const language of furtherLanguagesOf(kata)) {
    const worded = material.textsIn(language);
    expect(guidedRules(worded)).toEqual(guidedRules(material.textsIn('typescript')));
    // The first fold has the rules' titles, which are the author's.
    const [, ...ours] = worded.prompt.folds.filter(({ text }) => text.file === null);
    expect(sectionsText(ours).match(javaScript), language).toBeNull();
  }
});
