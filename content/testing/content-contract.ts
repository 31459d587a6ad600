/**
 * The content contract checks that a kata's folder has the required files, and that the real judge, sandbox included,
 * passes each solution and kills each mutant. Each kata calls this from its own test file, so that katas run in
 * parallel.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findRule } from '../kata-files/read-rules.ts';
import { readSolutions } from '../solution-files/read-solutions.ts';
import { fileNameIn, languageOfFile } from '../../contract/languages.ts';
import type { Trace } from '../../contract/trace.ts';
import { type RuleResult, rulesOf, type Verdict } from '../../contract/verdict.ts';
import { readShortestKnown, timesTheShortest } from '../../ops/bench/shortest-known.ts';
import { createJudge, type Judge } from '../../grader/judge.ts';
import { catalogue } from '../catalogue.ts';
import { suiteFiles } from '../kata-files/suite-files.ts';
import type { Kata } from '../kata.ts';
import { countSentences } from '../prose/prose.ts';
import { readKataTexts } from '../kata-files/read-kata.ts';
import { troubleSeeing, troubleSeeingSample } from './legible.ts';
import { mutantsOf } from './mutants.ts';
import { typeProblems } from './type-problems.ts';

const katas = join(import.meta.dirname, '../katas');
const filesIn = (...path: string[]) => {
  const folder = join(katas, ...path);
  return existsSync(folder) ? readdirSync(folder).sort() : [];
};
const textOf = (...path: string[]) => readFileSync(join(katas, ...path), 'utf8');

const timeout = { timeout: 300_000 };
const outcomeOf = (verdict: Verdict): string =>
  verdict.kind === 'failed'
    ? `failed: ${verdict.violations.map(({ invariant, message }) => `${invariant}: ${message}`).join(' | ')}`
    : verdict.kind === 'crashed'
      ? `crashed: ${verdict.error}`
      : verdict.kind;

/** Covers only required rules. */
const idsOf = (verdict: Verdict, outcome: RuleResult['outcome']): string[] =>
  (rulesOf(verdict) ?? []).filter((rule) => !rule.bonus && rule.outcome === outcome).map(({ id }) => id);

type ExpectTypical = (sample: Trace) => void;

/** Declares the tests for one catalogued kata. `expectTypical` checks the sample of every solution's pass. */
export async function testContentOf(slug: string, expectTypical?: ExpectTypical): Promise<void> {
  const kata = catalogue.find((one) => one.slug === slug);
  if (!kata) throw new Error(`${slug} is not listed in content/catalogue.ts`);
  if (kata.status === 'coming') return test.todo('meets the content contract once it is open');
  test('has a contract if it accepts code', async () => {
    const { api } = await readKataTexts(slug);
    expect(api.includes('export declare')).toBe(kata.languages.length > 0);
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
  let judge: Judge;
  /** Has its own sandbox process, with a different history of jobs. That history must not affect a verdict. */
  let elsewhere: Judge;
  const trouble: string[] = [];
  beforeAll(async () => {
    const log = (line: string) => void trouble.push(line);
    judge = createJudge({ katas: suiteFiles(), children: 1, log });
    elsewhere = createJudge({ katas: suiteFiles(), children: 1, log });
    await Promise.all([judge.warm(), elsewhere.warm()]);
  }, 60_000);
  afterAll(async () => {
    await Promise.all([judge.close(), elsewhere.close()]);
    expect(trouble).toEqual([]);
  });

  const known = readShortestKnown();
  let jobsDealt = 0;
  const bytesOf = (verdict: Verdict) => JSON.stringify({ ...verdict, elapsedMs: 0 });
  /**
   * Judges with the submission's default seed and with `seeds`, alternating between the two processes. If `compared`,
   * both processes judge the default seed and must return the same bytes.
   */
  const judgeWith = async (file: string, source: string, seeds: readonly number[], compared: boolean) => {
    const request = { kata: slug, language: languageOfFile(file), source };
    const all = [...(compared ? [undefined] : []), undefined, ...seeds];
    const verdicts = await Promise.all(
      all.map((seed) => (jobsDealt++ % 2 === 0 ? judge : elsewhere).grade({ ...request, seed })),
    );
    if (!compared) return verdicts;
    const [first, ...others] = verdicts;
    expect(bytesOf(others[0]!)).toBe(bytesOf(first!));
    return others;
  };

  const solutions = filesIn(slug, 'solutions');
  const mutants = await mutantsOf(slug);

  test('has a starter per language, four solutions and thirty mutants', async () => {
    const { starters } = await readKataTexts(slug);
    for (const language of kata.languages)
      expect(starters[language]).toMatch(/export class|export function|export const/);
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
    const starters = kata.languages.map((language) => fileNameIn(language, 'starter'));
    const files = [...starters, ...solutions.map((file) => `solutions/${file}`)];
    expect(
      typeProblems(
        slug,
        textOf(slug, 'api.d.ts'),
        files.map((file) => [file, textOf(slug, file)]),
      ),
    ).toEqual([]);
  });

  test.each(kata.languages)('admits the %s starter and does not pass it', timeout, async (language) => {
    const source = (await readKataTexts(slug)).starters[language] ?? '';
    const verdict = await judge.grade({ kata: slug, language, source });
    expect(['failed', 'crashed']).toContain(verdict.kind);
    // Code that does nothing breaks few rules, and must not get the credit for the others.
    expect(idsOf(verdict, 'held').length).toBeLessThan(verdict.invariants / 2);
  });

  // Several at a time, so that neither process waits for the other.
  test.concurrent.each(solutions)(
    'passes solutions/%s, with any seed, with the same bytes in another process',
    timeout,
    async (file) => {
      const verdicts = await judgeWith(file, textOf(slug, 'solutions', file), [2, 7301], true);
      expect(verdicts.map(outcomeOf)).toEqual(['passed', 'passed', 'passed']);
      for (const verdict of verdicts) {
        // Otherwise the suite has a rule that no schedule puts to the test.
        expect(idsOf(verdict, 'not-reached')).toEqual([]);
        expect(idsOf(verdict, 'held')).toHaveLength(verdict.invariants);
        if (verdict.kind !== 'passed') continue;
        expect(troubleSeeingSample(verdict.kata, verdict.sample)).toEqual([]);
        expectTypical?.(verdict.sample);
      }
    },
  );

  test.concurrent.each(mutants)(
    'kills $file for the invariant it names, in at most twice the shortest known, with any seed, and shows it legibly',
    timeout,
    async ({ file, source, invariant: named }) => {
      // State leaking from one job to the next would show in any mutant, so comparing one in ten is enough.
      const compared = mutants.findIndex((mutant) => mutant.file === file) % 10 === 0;
      const verdicts = await judgeWith(file, source, [7301], compared);
      expect(verdicts).toHaveLength(2);
      for (const verdict of verdicts) {
        expect(outcomeOf(verdict)).toMatch(/^failed/);
        const killing = verdict.kind === 'failed' && verdict.violations.find(({ invariant }) => invariant === named);
        if (!killing) throw new Error(`not killed for ${named}: ${outcomeOf(verdict)}`);
        const advice = `For a new mutant, run: npm run bench -- --shortest --kata ${slug}`;
        expect(timesTheShortest(known, slug, file, killing), advice).toBeLessThanOrEqual(2);
        expect(verdict.violations.flatMap((violation) => troubleSeeing(verdict.kata, violation))).toEqual([]);
        const shown = verdict.violations.filter(({ bonus }) => !bonus).map(({ invariant }) => invariant);
        expect(idsOf(verdict, 'broken')).toEqual(expect.arrayContaining(shown));
      }
    },
  );

  test('runs its visible scenario', timeout, async () => {
    const [file] = solutions;
    const report = await judge.run({
      kata: slug,
      language: languageOfFile(file!),
      source: textOf(slug, 'solutions', file!),
    });
    expect(report).toMatchObject({ kind: 'ran', complaints: [] });
  });
}
