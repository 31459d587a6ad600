/**
 * The content contract checks that a kata's folder has the required files, and that the real judge, sandbox included,
 * passes each solution and kills each mutant. Each kata calls this from its own test file, so that katas run in
 * parallel. `npm test` plays one seed, and follows only a sample of the mutants from the broken rule to the diagram.
 * A Python verdict costs seconds, so there it judges only the twin and one mutant, with fewer schedules.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { findRule } from '../kata-files/read-rules.ts';
import { readSolutions } from '../solution-files/read-solutions.ts';
import { fileNameIn, type Language } from '../../contract/languages.ts';
import { isUnfinished } from '../../contract/stages.ts';
import { byDepth, isFull } from '../../contract/testing/depth.ts';
import type { Trace } from '../../contract/trace.ts';
import { type RuleResult, rulesOf, type Verdict, violationsOf } from '../../contract/verdict.ts';
import { readShortestKnown, timesTheShortest } from '../../ops/bench/shortest-known.ts';
import { createJudge } from '../../grader/judge.ts';
import { complaints, judge } from '../../grader/sandbox/testing/shared-judge.ts';
import { catalogue } from '../catalogue.ts';
import { suiteFiles } from '../kata-files/suite-files.ts';
import { type Kata, pythonModuleOf } from '../kata.ts';
import { countSentences } from '../prose/prose.ts';
import { readKataTexts } from '../kata-files/read-kata.ts';
import { javaScriptIn } from './javascript-words.ts';
import { killsEarly } from './kills-early.ts';
import { troubleSeeing, troubleSeeingSample } from './legible.ts';
import { wrongMarks } from './marks.ts';
import { type Mutant, mutantsOf, sampleOf } from './mutants.ts';
import { engineOf, type Program, solutionsOf } from './solutions.ts';
import { findTwins } from './twins.ts';
import { typeProblems } from './type-problems.ts';

const katas = join(import.meta.dirname, '../katas');
const textOf = (...path: string[]) => readFileSync(join(katas, ...path), 'utf8');

const timeout = { timeout: 300_000 };
const otherSeed = 7301;
const outcomeOf = (verdict: Verdict): string =>
  verdict.kind === 'failed'
    ? `failed: ${verdict.violations.map(({ invariant, message }) => `${invariant}: ${message}`).join(' | ')}`
    : verdict.kind === 'crashed'
      ? `crashed: ${verdict.error}`
      : verdict.kind;

/** Covers only required rules. */
const idsOf = (verdict: Verdict, outcome: RuleResult['outcome']): string[] =>
  (rulesOf(verdict) ?? []).filter((rule) => !rule.bonus && rule.outcome === outcome).map(({ id }) => id);

/** How far a program got, which must not depend on its language. */
const progressOf = (verdict: Verdict) => ({
  kind: verdict.kind,
  stages: 'stages' in verdict ? verdict.stages?.map(({ id, outcome }) => [id, outcome]) : undefined,
  broken: idsOf(verdict, 'broken'),
});

const expectTrueMarks = (verdict: Verdict): void =>
  expect(violationsOf(verdict).flatMap((violation) => wrongMarks(verdict.kata, violation))).toEqual([]);

type ExpectTypical = (sample: Trace) => void;

/** Declares the tests for one catalogued kata. `expectTypical` checks the sample of every solution's pass. */
export async function testContentOf(slug: string, expectTypical?: ExpectTypical): Promise<void> {
  const kata = catalogue.find((one) => one.slug === slug);
  if (!kata) throw new Error(`${slug} is not listed in content/catalogue.ts`);
  if (kata.status === 'coming') return test.todo('meets the content contract once it is open');
  test('has a contract if it accepts code', async () => {
    const { contracts } = await readKataTexts(slug);
    expect(Object.keys(contracts)).toEqual(kata.languages);
    for (const contract of Object.values(contracts)) expect(contract).toMatch(/^(export declare|__all__) /m);
  });
  testTextsOf(kata);
  // People judge prose, so there is no suite to test.
  if (kata.languages.length > 0) await testJudgedContentOf(kata, expectTypical);
}

function testTextsOf({ slug }: Kata): void {
  test('has a prompt and graded hints', async () => {
    const { prompt, hints } = await readKataTexts(slug);
    expect(prompt).toMatch(/^# /);
    expect(hints.length).toBeGreaterThanOrEqual(3);
    expect(hints.length).toBeLessThanOrEqual(7);
  });

  test('does not reveal in its prompt or hints how the suite works', async () => {
    const { prompt, hints } = await readKataTexts(slug);
    for (const text of [prompt, ...hints]) expect(text).not.toMatch(/mutant|schedule|scenario|directed|seed/i);
  });
}

async function testJudgedContentOf(kata: Kata, expectTypical?: ExpectTypical): Promise<void> {
  const { slug } = kata;
  const judged = suiteFiles().find((one) => one.slug === slug)!;
  /** Has its own sandbox process, with a different history of jobs. That history must not affect a verdict. */
  const elsewhere = createJudge({ katas: [judged], children: 1, log: (line) => void complaints.push(line) });
  afterAll(async () => {
    await elsewhere.close();
    expect(complaints.splice(0)).toEqual([]);
  });

  const known = readShortestKnown();
  /** Two fifths of the schedules include all the directed ones, which come first. */
  const schedulesIn = (language: Language): number =>
    language === 'python' && !isFull ? Math.ceil((2 * kata.schedules) / 5) : kata.schedules;
  const bytesOf = (verdict: Verdict) => JSON.stringify({ ...verdict, elapsedMs: 0 });
  /**
   * Judges with the submission's default seed and, at full depth, with `seeds`. If `compared`, the other process must
   * then also return the same bytes for the default seed.
   */
  const judgeWith = async ({ language, source }: Program, seeds: readonly number[], compared: boolean) => {
    const request = { kata: slug, language, source, schedules: schedulesIn(language) };
    const verdicts = [await judge.grade(request)];
    if (isFull && compared) expect(bytesOf(await elsewhere.grade(request))).toBe(bytesOf(verdicts[0]!));
    for (const seed of byDepth([], seeds)) verdicts.push(await judge.grade({ ...request, seed }));
    for (const verdict of verdicts) expectTrueMarks(verdict);
    expect(verdicts.flatMap((verdict) => javaScriptIn(verdict, judged.wordings?.python))).toEqual([]);
    return verdicts;
  };

  const solutions = solutionsOf(slug);
  const mutants = await mutantsOf(slug);
  const twins = await findTwins(slug);

  test('has a starter per language, four solutions and thirty mutants', async () => {
    const { starters } = await readKataTexts(slug);
    for (const language of kata.languages)
      expect(starters[language]).toMatch(/^(export )?(async )?(class|function|const|def) /m);
    expect(solutions.length).toBeGreaterThanOrEqual(4);
    expect(mutants.length).toBeGreaterThanOrEqual(30);
  });

  test('shows solutions in every language after a pass, each with one sentence about lines that it has', async () => {
    const shown = await readSolutions(kata);
    expect(new Set(shown.map(({ language }) => language))).toEqual(new Set(kata.languages));
    expect(new Set(shown.map(({ id }) => id)).size).toBe(shown.length);
    for (const { id, differs, source, marked } of shown) {
      expect(countSentences(differs), id).toBe(1);
      expect(marked.at(-1), id).toBeLessThan(source.split('\n').length);
      for (const [, name] of differs.matchAll(/`(.+?)`/g)) expect(source, id).toContain(name);
    }
  });

  test('awards distinctions only for bonus rules that its suite has', async () => {
    for (const { invariant } of kata.distinctions ?? [])
      expect(await findRule(slug, invariant), invariant).toMatchObject({ bonus: true });
  });

  test('type-checks: starters and solutions against the contract, as the editor would', timeout, () => {
    // `npm run types` checks the Python.
    const languages = kata.languages.filter((language) => engineOf(language) === 'javascript');
    const starters = languages.map((language) => fileNameIn(language, 'starter'));
    const files = [...starters, ...solutions.map(({ file }) => `solutions/${file}`)];
    expect(
      typeProblems(
        slug,
        textOf(slug, 'api.d.ts'),
        files.map((file) => [file, textOf(slug, file)]),
      ),
    ).toEqual([]);
  });

  /** The first language's starter sets it. */
  let starterProgress: object | undefined;
  test.each(kata.languages)('admits the %s starter and does not pass it', timeout, async (language) => {
    const source = (await readKataTexts(slug)).starters[language] ?? '';
    const verdict = await judge.grade({ kata: slug, language, source, seed: 1 });
    expect(progressOf(verdict)).toEqual((starterProgress ??= progressOf(verdict)));
    expect(['failed', 'crashed']).toContain(verdict.kind);
    expectTrueMarks(verdict);
    // A starter has started no stage, and so is no error.
    if ('stages' in verdict) {
      expect(isUnfinished(verdict), outcomeOf(verdict)).toBe(true);
      expect(verdict.stages?.filter(({ outcome }) => outcome !== 'not-started')).toEqual([]);
    }
    // Code that does nothing breaks few rules, and must not get the credit for the others.
    expect(idsOf(verdict, 'held').length).toBeLessThan(verdict.invariants / 2);
  });

  const inPython = solutionsOf(slug, 'python').filter(({ file }) => isFull || file === twins?.python.file);
  const tried = [...solutions, ...inPython];
  test.each(tried)('passes solutions/$file, and puts every rule to the test', timeout, async (solution) => {
    const verdicts = await judgeWith(solution, [2, otherSeed], true);
    for (const verdict of verdicts) {
      expect(outcomeOf(verdict)).toBe('passed');
      // Otherwise the suite has a rule that no schedule puts to the test.
      expect(idsOf(verdict, 'not-reached')).toEqual([]);
      expect(idsOf(verdict, 'held')).toHaveLength(verdict.invariants);
      if (verdict.kind !== 'passed') continue;
      expect(troubleSeeingSample(verdict.kata, verdict.sample)).toEqual([]);
      expectTypical?.(verdict.sample);
    }
    if (solution.file !== twins?.python.file) return;
    for (const { seed, traceHash } of verdicts) {
      const { language, source, file } = twins.javascript;
      const original = await judge.grade({ kata: slug, language, source, seed, schedules: schedulesIn('python') });
      expect(traceHash, `the trace hash of ${file}`).toBe(original.traceHash);
    }
  });

  const advice = `For a new mutant, run: npm run bench -- --shortest --kata ${slug}`;
  const expectKilledLegibly = async (mutant: Mutant, compared: boolean) => {
    const { file, language, invariant: named } = mutant;
    const seeds = language === 'python' ? [2, otherSeed] : [otherSeed];
    for (const verdict of await judgeWith(mutant, seeds, compared)) {
      expect(outcomeOf(verdict)).toMatch(/^failed/);
      const killing = verdict.kind === 'failed' && verdict.violations.find(({ invariant }) => invariant === named);
      if (!killing) throw new Error(`not killed for ${named}: ${outcomeOf(verdict)}`);
      expect(timesTheShortest(known, slug, file, killing), advice).toBeLessThanOrEqual(2);
      expect(verdict.violations.flatMap((violation) => troubleSeeing(verdict.kata, violation))).toEqual([]);
      const shown = verdict.violations.filter(({ bonus }) => !bonus).map(({ invariant }) => invariant);
      expect(idsOf(verdict, 'broken')).toEqual(expect.arrayContaining(shown));
    }
  };

  const sampled = sampleOf(mutants);
  test.each(sampled)(
    'kills $file for the invariant it names, in at most twice the shortest known, and shows it legibly',
    timeout,
    // State leaking from one job to the next would show in any mutant, so comparing one in ten is enough.
    (mutant) => expectKilledLegibly(mutant, sampled.indexOf(mutant) % 10 === 0),
  );

  /** A static rule reads the source, so one schedule is enough. */
  const killsStatically = async ({ language, source, invariant }: Mutant): Promise<boolean> => {
    if (!judged.staticFile) return false;
    return idsOf(await judge.grade({ kata: slug, language, source, schedules: 1 }), 'broken').includes(invariant);
  };

  test.each(mutants.filter((mutant) => !sampled.includes(mutant)))(
    'kills $file for the invariant it names',
    timeout,
    async (mutant) => {
      if ((await killsEarly(judged, mutant, otherSeed)) || (await killsStatically(mutant)))
        expect(known[slug], advice).toHaveProperty([mutant.file]);
      else await expectKilledLegibly(mutant, false);
    },
  );

  test('runs its visible scenario', timeout, async () => {
    const { language, source } = solutions[0]!;
    expect(await judge.run({ kata: slug, language, source })).toMatchObject({ kind: 'ran', complaints: [] });
  });

  if (kata.languages.includes('python')) await testPythonOf(slug, expectKilledLegibly);
}

type ExpectKilled = (mutant: Mutant, compared: boolean) => Promise<void>;

async function testPythonOf(slug: string, expectKilledLegibly: ExpectKilled): Promise<void> {
  const twins = await findTwins(slug);
  const mutants = await mutantsOf(slug, 'python');

  test('has three solutions and ten mutants in Python, and the twin of a JavaScript solution', () => {
    expect(solutionsOf(slug, 'python').length).toBeGreaterThanOrEqual(3);
    expect(mutants.length).toBeGreaterThanOrEqual(10);
    expect(twins, 'Name the twin in solutions.json, with twinOf').toBeDefined();
  });

  test.each(sampleOf(mutants))('kills $file for the invariant it names, and shows it legibly', timeout, (mutant) =>
    expectKilledLegibly(mutant, true),
  );

  test('runs its visible scenario in Python, with every name that api.pyi exports', timeout, async () => {
    const exported = /^__all__ = \[(.*?)\]/ms.exec(textOf(slug, 'api.pyi'))![1]!.match(/\w+/g)!;
    const source = `${twins!.python.source}\nfrom ${pythonModuleOf(slug)} import ${exported.join(', ')}\n`;
    expect(await judge.run({ kata: slug, language: 'python', source })).toMatchObject({ kind: 'ran', complaints: [] });
  });
}
