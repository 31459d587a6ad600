/**
 * The content contract checks that a kata's folder has the required files, and that the real judge, sandbox included,
 * passes each solution and kills each mutant. Each kata calls this from its own test file, so that katas run in
 * parallel. `npm test` passes the first solution and kills every mutant, except in variants. The slow run judges the
 * rest, and follows a sample of the mutants from the broken rule to the diagram.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fileNameIn } from '#contract/language/languages.ts';
import { isFull } from '#contract/testing/depth.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { catalogue } from '../catalogue.ts';
import type { Kata } from '../kata-definition/kata.ts';
import { readKataTexts } from '../kata-files/read-kata.ts';
import { findShippedRule } from './shipped-rule.ts';
import { countSentences } from '../prose/prose.ts';
import { readSolutions } from '../solution-files/read-solutions.ts';
import { expectationsFor, type ExpectTypical, slowIf, timeout } from './expectations.ts';
import { givenContract } from './given-code.ts';
import { testLanguageOf } from './language-contract.ts';
import { mutantsOf, sampleOf } from './mutants.ts';
import { rulesWithoutMutant } from './rules-without-mutant.ts';
import { furtherLanguagesOf, isFurtherLanguage, solutionsOf } from './solutions.ts';

const katas = join(import.meta.dirname, '../katas');
const textOf = (...path: string[]) => readFileSync(join(katas, ...path), 'utf8');

/** Declares the tests for one catalogued kata. `expectTypical` checks the sample of every solution's pass. */
export async function testContentOf(slug: string, expectTypical?: ExpectTypical): Promise<void> {
  const kata = catalogue.find((one) => one.slug === slug);
  if (!kata) throw new Error(`${slug} is not listed in content/catalogue.ts`);
  test('the kata has a contract if it accepts code', async () => {
    const { contracts } = await readKataTexts(slug);
    expect(Object.keys(contracts)).toEqual(kata.languages);
    for (const contract of Object.values(contracts)) expect(contract).toMatch(/^(export declare|__all__|package) /m);
  });
  testTextsOf(kata);
  // People judge prose, so there is no suite to test.
  if (kata.languages.length > 0) await testJudgedContentOf(kata, expectTypical);
}

function testTextsOf({ slug }: Kata): void {
  test('the kata has a prompt and graded hints', async () => {
    const { prompt, hints } = await readKataTexts(slug);
    expect(prompt).toMatch(/^# /);
    expect(hints.length).toBeGreaterThanOrEqual(3);
    expect(hints.length).toBeLessThanOrEqual(7);
  });

  test('neither the prompt nor a hint reveals how the suite works', async () => {
    const { prompt, hints } = await readKataTexts(slug);
    for (const text of [prompt, ...hints]) expect(text).not.toMatch(/mutant|schedule|scenario|directed|seed/i);
  });
}

async function testJudgedContentOf(kata: Kata, expectTypical?: ExpectTypical): Promise<void> {
  const { slug } = kata;
  const expected = expectationsFor(kata, expectTypical);
  const languages = kata.languages.filter((language) => !isFurtherLanguage(language));
  const solutions = solutionsOf(slug);
  const mutants = await mutantsOf(slug);

  test('the kata has a starter per language, and two solutions', async () => {
    const { starters } = await readKataTexts(slug);
    for (const language of kata.languages)
      expect(starters[language]).toMatch(/^(export )?(async )?(class|function|const|def|func) /m);
    expect(solutions.length).toBeGreaterThanOrEqual(2);
  });

  test('a mutant breaks each rule that a pass needs', timeout, async () => {
    expect(await rulesWithoutMutant(kata, mutants)).toEqual([]);
  });

  test('a pass unlocks solutions in every language, each with a sentence about its own lines', async () => {
    const shown = await readSolutions(kata);
    expect(new Set(shown.map(({ language }) => language))).toEqual(new Set(kata.languages));
    expect(new Set(shown.map(({ id }) => id)).size).toBe(shown.length);
    for (const { id, differs, source, marked } of shown) {
      expect(countSentences(differs), id).toBe(1);
      expect(marked.at(-1), id).toBeLessThan(source.split('\n').length);
      for (const [, name] of differs.matchAll(/`(.+?)`/g)) expect(source, id).toContain(name);
    }
  });

  test('the kata awards distinctions only for bonus rules that its suite has', async () => {
    for (const { rule } of kata.distinctions ?? [])
      expect(await findShippedRule(slug, rule), rule).toMatchObject({ bonus: true });
  });

  test('kata.ts lists the stages of its suite, in order', timeout, () => expected.namesItsStages());

  test('starters and solutions type-check against the contract @slow', timeout, async () => {
    // The compiler takes most of a second to load, which the quick run can save.
    const { typeProblems } = await import('./type-problems.ts');
    // `npm run types` checks the other languages.
    const starters = languages.map((language) => fileNameIn(language, 'starter'));
    const files = [...starters, ...solutions.map(({ file }) => `solutions/${file}`)];
    expect(
      typeProblems(
        slug,
        givenContract(slug, 'typescript'),
        files.map((file) => [file, textOf(slug, file)]),
      ),
    ).toEqual([]);
  });

  // Variants share most of their stages, shrinking and diagrams with their family.
  const isVariant = kata.variantOf !== undefined;

  for (const [index, language] of languages.entries())
    test(slowIf(isVariant || index > 0, `the judge admits the ${language} starter and does not pass it`), timeout, () =>
      expected.starterFails(language),
    );

  test.each(languages)('the %s signatures of an attempt from memory earn no share @slow', timeout, (language) =>
    expected.signaturesEarnNothing(language),
  );

  for (const [index, solution] of solutions.entries())
    test(
      slowIf(isVariant || index > 0, `the judge passes solutions/${solution.file}, and puts every rule to the test`),
      timeout,
      () => expected.passes(solution),
    );

  test.each(mutants)(slowIf(isVariant, '$file breaks the rule that it names'), timeout, (mutant) =>
    expected.isKilled(mutant),
  );

  const sampled = sampleOf(mutants).slice(0, isVariant && !isFull ? 2 : undefined);
  for (const [index, mutant] of sampled.entries()) {
    const title = `${mutant.file} breaks its rule in a legible counterexample of at most twice the shortest known`;
    // State leaking from one job to the next would show in any mutant, so comparing one in ten is enough.
    test(slowIf(isVariant || index > 0, title), timeout, () => expected.isKilledLegibly(mutant, index % 10 === 0));
  }

  test('Run plays the visible scenario', timeout, async () => {
    const { language, source } = solutions[0]!;
    expect(await judge.run({ kata: slug, language, source })).toMatchObject({ kind: 'ran', complaints: [] });
  });

  for (const language of furtherLanguagesOf(kata)) await testLanguageOf(kata, language, expected);
}
