/** An attempt from memory starts with the kata's exported signatures, and nothing that the learner should remember. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fileNameIn, type Language } from '../../contract/languages.ts';
import { judgedKatas as katas } from '../catalogue.ts';
import { readKataTexts } from './read-kata.ts';
import { readTable } from './read-vocabulary.ts';
import { typeProblems } from '../testing/type-problems.ts';

const namesIn = (source: string): string[] =>
  [...source.matchAll(/^export (?:declare )?(?:async )?(?:class|function|const) (\w+)/gm)]
    .map(([, name]) => name!)
    .sort();
const namesInPython = (source: string): string[] =>
  [...source.matchAll(/^(?:(?:class|def|async def) (\w+)|(\w+)(?::.*)? =)/gm)].map(([, a, b]) => a ?? b!).sort();
const isPython = (language: Language): boolean => language === 'python';

test.each(katas)('$slug: type-checks against the contract, as the editor would', async ({ slug, languages }) => {
  const { contracts, signatures } = await readKataTexts(slug);
  const files = languages
    .filter((language) => !isPython(language))
    .map((language) => [fileNameIn(language, 'memory'), signatures[language] ?? ''] as const);
  expect(typeProblems(slug, contracts.typescript!, files)).toEqual([]);
});

test.each(katas)(
  '$slug: exports what the judge asks for, in every language',
  async ({ slug, languages, fromMemory }) => {
    const { contracts, signatures } = await readKataTexts(slug);
    const part = fromMemory && (await import(`../katas/${slug}/suite/parts/${fromMemory.part}.ts`));
    const asked = part ? Object.keys(part.default.exports).sort() : namesIn(contracts.typescript!);
    for (const language of languages) {
      const { names } = readTable(join(import.meta.dirname, '../katas', slug), language);
      const defined = (isPython(language) ? namesInPython : namesIn)(signatures[language] ?? '');
      expect(defined).toEqual(asked.map((name) => names[name] ?? name));
    }
  },
);

test.each(katas)('$slug: explains nothing', async ({ slug, languages }) => {
  const { signatures } = await readKataTexts(slug);
  expect(signatures.python ?? '').not.toMatch(/#|"""/);
  for (const language of languages.filter((one) => !isPython(one))) {
    const comments = [...signatures[language]!.matchAll(/\/\*\*?([\s\S]*?)\*\/|\/\/(.*)/g)].map(
      ([, block, line]) => block ?? line!,
    );
    for (const comment of comments)
      expect(comment.replaceAll(/^[\s*]+/gm, '')).toMatch(/^(@(import|param|returns|type) .*\n?)+$/);
  }
});
