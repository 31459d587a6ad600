/**
 * The content contract's part for a language that speaks the program protocol. Its verdicts cost seconds, so only the
 * full run judges more than the twin and the first mutant.
 */
import { describe, expect, test } from 'vitest';
import { type Language, languageTraits } from '#contract/language/languages.ts';
import { isFull } from '#contract/testing/depth.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { type Kata, pythonModuleOf } from '../kata-definition/kata.ts';
import { readKataTexts } from '../kata-files/read-kata.ts';
import { type Expectations, slowIf, timeout } from './expectations.ts';
import { mutantsOf, sampleOf } from './mutants.ts';
import { engineOf, solutionsOf } from './solutions.ts';
import { findTwins } from './twins.ts';

/** `npm test` tries Python on this kata alone. */
const quickKata = 'raft-election';
/** Their counterexamples take the same path as those of their family's first kata, so CI leaves them out. */
const laterInFamily = ['raft-log', 'election-on-zookeeper', 'payments-on-redis', 'payments-on-dynamodb'];

export async function testLanguageOf(kata: Kata, language: Language, expected: Expectations): Promise<void> {
  const { slug } = kata;
  const { name, optional } = languageTraits[language];
  const engine = engineOf(language);
  const solutions = solutionsOf(slug, engine);
  const mutants = await mutantsOf(slug, engine);
  const twins = await findTwins(slug, engine);
  const { contracts } = await readKataTexts(slug);

  test(`the kata has three mutants in ${name}, and a solution that follows one in JavaScript`, () => {
    expect(mutants.length).toBeGreaterThanOrEqual(3);
    expect(twins, 'Name the original in solutions.json, with twinOf or portOf').toBeDefined();
  });

  describe(optional ? `in ${name} @${language}` : slowIf(slug !== quickKata, `in ${name}`), () => {
    test('the judge admits the starter and does not pass it', timeout, () => expected.starterFails(language));

    test('the signatures of an attempt from memory earn no share', timeout, () =>
      expected.signaturesEarnNothing(language),
    );

    const isTwin = ({ file }: { file: string }) => file === twins?.twin.file;
    test.each(solutions.filter((solution) => isFull || isTwin(solution)))(
      'the judge passes solutions/$file, and puts every rule to the test',
      timeout,
      (solution) => expected.passes(solution, isTwin(solution) && twins?.isExact ? twins.original : undefined),
    );

    test.each(isFull || !laterInFamily.includes(slug) ? sampleOf(mutants) : [])(
      '$file breaks the rule that it names, in a legible counterexample',
      timeout,
      (mutant) => expected.isKilledLegibly(mutant, true),
    );

    test('Run plays the visible scenario', timeout, async () => {
      const source = twins!.twin.source + (engine === 'python' ? importOfAll(slug, contracts[language]!) : '');
      expect(await judge.run({ kata: slug, language, source })).toMatchObject({ kind: 'ran', complaints: [] });
    });
  });
}

/** No compiler checks that Python's module has every name that its stub exports. */
function importOfAll(slug: string, stub: string): string {
  const exported = /^__all__ = \[(.*?)\]/ms.exec(stub)![1]!.match(/\w+/g)!;
  return `\nfrom ${pythonModuleOf(slug)} import ${exported.join(', ')}\n`;
}
