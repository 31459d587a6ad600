// @slow
/** An attempt from memory starts with the kata's exported signatures, and nothing that the learner should remember. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fileNameIn, type Language } from '#contract/language/languages.ts';
import { judgedKatas as katas } from '../catalogue.ts';
import { type EngineKind, engineOf, isFurtherLanguage } from '../testing/solutions.ts';
import { typeProblems } from '../testing/type-problems.ts';
import { readKataTexts } from './read-kata.ts';
import { readVocabulary } from './read-vocabulary.ts';

/** Each match's first group that is set is an exported name. */
const exportIn: Record<EngineKind, RegExp> = {
  javascript: /^export (?:declare )?(?:async )?(?:class|function|const) (\w+)/gm,
  python: /^(?:(?:class|def|async def) (\w+)|(\w+)(?::.*)? =)/gm,
  go: /^(?:func|const|var) ([A-Z]\w*)/gm,
};
const namesIn = (language: Language, source = ''): string[] =>
  [...source.matchAll(exportIn[engineOf(language)])].map(([, a, b]) => a ?? b!).sort();

test.each(katas)(
  'the signatures of $slug type-check against the contract, as in the editor',
  async ({ slug, languages }) => {
    const { contracts, signatures } = await readKataTexts(slug);
    const files = languages
      .filter((language) => !isFurtherLanguage(language))
      .map((language) => [fileNameIn(language, 'memory'), signatures[language] ?? ''] as const);
    expect(typeProblems(slug, contracts.typescript!, files)).toEqual([]);
  },
);

test.each(katas)(
  'the signatures of $slug export what the judge asks for, in every language',
  async ({ slug, languages, fromMemory }) => {
    const { contracts, signatures } = await readKataTexts(slug);
    const part = fromMemory && (await import(`../katas/${slug}/suite/parts/${fromMemory.part}.ts`));
    const asked = part ? Object.keys(part.default.exports).sort() : namesIn('typescript', contracts.typescript);
    for (const language of languages) {
      const names = readVocabulary(join(import.meta.dirname, '../katas', slug), language, 'texts');
      const defined = namesIn(language, signatures[language]);
      // A function of Go's stands for a class, under another name. The content contract has the judge check which.
      if (language === 'go') expect(defined).toHaveLength(asked.length);
      else expect(defined).toEqual(asked.map((name) => names[name] ?? name));
    }
  },
);

test.each(katas)('the signatures of $slug have no comments except type annotations', async ({ slug, languages }) => {
  const { signatures } = await readKataTexts(slug);
  for (const language of languages.filter(isFurtherLanguage)) expect(signatures[language]).not.toMatch(/#|"""|\/[/*]/);
  for (const language of languages.filter((one) => !isFurtherLanguage(one))) {
    const comments = [...signatures[language]!.matchAll(/\/\*\*?([\s\S]*?)\*\/|\/\/(.*)/g)].map(
      ([, block, line]) => block ?? line!,
    );
    for (const comment of comments)
      expect(comment.replaceAll(/^[\s*]+/gm, '')).toMatch(/^(@(import|param|returns|type) .*\n?)+$/);
  }
});
