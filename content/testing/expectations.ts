/** What the content contract expects the real judge to say about a kata's starters, solutions and mutants. */
import { afterAll, expect } from 'vitest';
import type { Language } from '#contract/language/languages.ts';
import { byDepth, isFull } from '#contract/testing/depth.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import { isUnfinished } from '#contract/verdict/stages.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { type RuleResult, rulesOf, type Verdict, type Violation, violationsOf } from '#contract/verdict/verdict.ts';
import { createJudge } from '#grader/judge.ts';
import type { KitSuite } from '#grader/kit/suite.ts';
import { complaints, judge } from '#grader/sandbox/testing/shared-judge.ts';
import { lengthOf, readShortestKnown, timesTheShortest } from '#ops/benchmarks/judge/shortest-known.ts';
import { earnedStages } from '../course/shares.ts';
import type { Kata } from '../kata-definition/kata.ts';
import { readKataTexts } from '../kata-files/read-kata.ts';
import { suiteFiles } from '../kata-files/suite-files.ts';
import { javaScriptIn } from './javascript-words.ts';
import { killsEarly, readKnownKills } from './known-kills.ts';
import { troubleSeeing, troubleSeeingSample } from './legible.ts';
import { wrongMarks } from './marks.ts';
import type { Mutant } from './mutants.ts';
import { furtherLanguagesOf, isFurtherLanguage, type Program, solutionsOf } from './solutions.ts';

export const timeout = { timeout: 300_000 };
const otherSeed = 7301;
/** Enough for code that does nothing to break its first stage. */
const schedulesForSignatures = 160;

export const slowIf = (isSlow: boolean, title: string): string => (isSlow ? `${title} @slow` : title);

export type ExpectTypical = (sample: Trace) => void;

export interface Expectations {
  /** The starter is admitted, and gets exactly as far as the first language's. */
  starterFails(language: Language): Promise<void>;
  /** The start of an attempt from memory is admitted, and earns no partial credit. */
  signaturesEarnNothing(language: Language): Promise<void>;
  /** `Kata.stages` has the ids of the suite's stages. */
  namesItsStages(): Promise<void>;
  /** If `original` is given, it must get the same trace hashes. */
  passes(solution: Program, original?: Program): Promise<void>;
  /** If `compared`, or in a variant, another process must return the same bytes at full depth. */
  isKilledLegibly(mutant: Mutant, compared: boolean): Promise<void>;
  /** Only for JavaScript's mutants. Mostly spares the shrinking. */
  isKilled(mutant: Mutant): Promise<void>;
}

const outcomeOf = (verdict: Verdict): string =>
  verdict.kind === 'failed'
    ? `failed: ${verdict.violations.map(({ invariant, message }) => `${invariant}: ${message}`).join(' | ')}`
    : verdict.kind === 'crashed'
      ? `crashed: ${verdict.error}`
      : verdict.kind === 'rejected'
        ? JSON.stringify(verdict)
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

/**
 * Shrinking cannot hold a program's own randomness still, so two kinds of mutant need only lose half their events:
 *
 * - One that draws timeouts from its language's generator. Renumbering its nodes changes them, and the race may vanish.
 * - One whose bug is that two runs differ. A shorter schedule shows that only by chance.
 */
function isShortForOwnRandomness({ source }: Mutant, violation: Violation): boolean {
  const { schedule, shrunkFrom } = violation.counterexample;
  const isWholeCluster = schedule.some((entry) => entry.kind === 'world' && entry.scripted === false);
  const hasOwnRandomness = /Math\.random\(|"math\/rand|^(import|from) random\b/m.test(source);
  const failsByChance = (isWholeCluster && hasOwnRandomness) || violation.invariant === 'same-sequence-same-trace';
  return failsByChance && lengthOf(violation) <= shrunkFrom / 2;
}

const bytesOf = (verdict: Verdict) => JSON.stringify({ ...verdict, elapsedMs: 0 });

/** Call it where the tests are declared: it adds a hook that closes its second judge. */
export function expectationsFor(kata: Kata, expectTypical?: ExpectTypical): Expectations {
  const { slug } = kata;
  const judged = suiteFiles().find((one) => one.slug === slug)!;
  /** Has its own sandbox process, with a different history of jobs. That history must not affect a verdict. */
  const elsewhere = createJudge({ katas: [judged], children: 1, log: (line) => void complaints.push(line) });
  afterAll(async () => {
    await elsewhere.close();
    expect(complaints.splice(0)).toEqual([]);
  });
  const known = readShortestKnown();
  const knownKills = readKnownKills(slug);
  const advice = `For a new mutant, run: npm run bench -- --shortest --kata ${slug}`;

  const loadSuite = async (): Promise<KitSuite> => ((await import(judged.suiteFile)) as { default: KitSuite }).default;

  /** In CI, a brief verdict plays all the directed schedules, which come first, and a few seeded ones. */
  async function schedulesFor(isBrief: boolean): Promise<number> {
    if (!isBrief || isFull) return kata.schedules;
    return Math.max(Math.ceil((2 * kata.schedules) / 5), (await loadSuite()).directed + 20);
  }

  /** Judges with the submission's default seed and, at full depth, with `seeds`. */
  async function judgeWith(
    { language, source }: Program,
    seeds: readonly number[],
    compared: boolean,
    schedules: number,
  ) {
    const request = { kata: slug, language, source, schedules };
    const verdicts = [await judge.grade(request)];
    if (isFull && compared) expect(bytesOf(await elsewhere.grade(request))).toBe(bytesOf(verdicts[0]!));
    for (const seed of byDepth([], seeds)) verdicts.push(await judge.grade({ ...request, seed }));
    for (const verdict of verdicts) expectTrueMarks(verdict);
    for (const reader of isFurtherLanguage(language) ? [language] : furtherLanguagesOf(kata)) {
      const found = verdicts.flatMap((verdict) => javaScriptIn(verdict, judged.wordings?.[reader]));
      expect(found, `JavaScript’s words, which words/${reader}.json must replace`).toEqual([]);
    }
    return verdicts;
  }

  const judgeStarter = async (language: Language): Promise<Verdict> =>
    judge.grade({ kata: slug, language, source: (await readKataTexts(slug)).starters[language] ?? '', seed: 1 });
  let firstStarter: Promise<Verdict> | undefined;

  async function starterFails(language: Language): Promise<void> {
    const first = await (firstStarter ??= judgeStarter(kata.languages[0]!));
    const verdict = language === kata.languages[0] ? first : await judgeStarter(language);
    expect(progressOf(verdict), outcomeOf(verdict)).toEqual(progressOf(first));
    expect(['failed', 'crashed']).toContain(verdict.kind);
    expectTrueMarks(verdict);
    const outcomes = ('stages' in verdict && verdict.stages?.map(({ outcome }) => outcome)) || [];
    expect(outcomes).not.toContain('held');
    // If a kata can tell that its starter has not started, that starter is no error.
    if ((await loadSuite()).stages.some((stage) => 'started' in stage)) {
      expect(isUnfinished(verdict), outcomeOf(verdict)).toBe(true);
      expect(outcomes).not.toContain('broken');
    }
    // Code that does nothing breaks few rules, and must not get the credit for the others.
    expect(idsOf(verdict, 'held').length).toBeLessThan(verdict.invariants / 2);
  }

  async function signaturesEarnNothing(language: Language): Promise<void> {
    const source = (await readKataTexts(slug)).signatures[language]!;
    const request = { kata: slug, part: kata.fromMemory?.part, language, source, seed: 1 };
    const verdict = await judge.grade({ ...request, schedules: byDepth(schedulesForSignatures, kata.schedules) });
    expect(['failed', 'crashed'], outcomeOf(verdict)).toContain(verdict.kind);
    expect(earnedStages(kata.slug, stagesOf(verdict))).toBe(0);
    // Otherwise further schedules could still make the first stage hold.
    if (!isUnfinished(verdict)) expect(stagesOf(verdict)[0]?.outcome).not.toBe('not-reached');
  }

  async function namesItsStages(): Promise<void> {
    expect(kata.stages ?? []).toEqual((await loadSuite()).stages.map(({ id }) => id));
  }

  async function passes(solution: Program, original?: Program): Promise<void> {
    const schedules = await schedulesFor(solution.file !== solutionsOf(slug)[0]!.file);
    const verdicts = await judgeWith(solution, [2, otherSeed], true, schedules);
    for (const verdict of verdicts) {
      expect(outcomeOf(verdict)).toBe('passed');
      // Otherwise the suite has a rule that no schedule puts to the test.
      expect(idsOf(verdict, 'not-reached')).toEqual([]);
      expect(idsOf(verdict, 'held')).toHaveLength(verdict.invariants);
      if (verdict.kind !== 'passed') continue;
      expect(troubleSeeingSample(verdict.kata, verdict.sample)).toEqual([]);
      expectTypical?.(verdict.sample);
    }
    if (!original) return;
    const { language, source, file } = original;
    for (const { seed, traceHash } of verdicts) {
      const same = await judge.grade({ kata: slug, language, source, seed, schedules });
      expect(traceHash, `the trace hash of ${file}`).toBe(same.traceHash);
    }
  }

  async function isKilledLegibly(mutant: Mutant, compared: boolean): Promise<void> {
    const { file, language, killedBy: named } = mutant;
    // A kata has so many mutants in JavaScript that a third seed would take too long.
    const isVariant = kata.variantOf !== undefined;
    const seeds = isFurtherLanguage(language) || isVariant ? [2, otherSeed] : [otherSeed];
    const schedules = await schedulesFor(isFurtherLanguage(language));
    for (const verdict of await judgeWith(mutant, seeds, compared || isVariant, schedules)) {
      expect(outcomeOf(verdict)).toMatch(/^failed/);
      const killing = verdict.kind === 'failed' && verdict.violations.find(({ invariant }) => invariant === named);
      if (!killing) throw new Error(`not killed for ${named}: ${outcomeOf(verdict)}`);
      // The others are shrunk only briefly.
      if (killing === leadOf(verdict) && !isShortForOwnRandomness(mutant, killing))
        expect(timesTheShortest(known, slug, file, killing), advice).toBeLessThanOrEqual(2);
      expect(verdict.violations.flatMap((violation) => troubleSeeing(verdict.kata, violation))).toEqual([]);
      for (const { cause } of verdict.violations)
        if (cause?.within && cause.line) expect(mutant.source.split('\n')[cause.line - 1]).toContain(cause.within);
      const shown = verdict.violations.filter(({ bonus }) => !bonus).map(({ invariant }) => invariant);
      expect(idsOf(verdict, 'broken')).toEqual(expect.arrayContaining(shown));
    }
  }

  /** A static rule reads the source, so one schedule is enough. */
  async function killsStatically({ language, source, killedBy }: Mutant): Promise<boolean> {
    if (!judged.staticFile) return false;
    return idsOf(await judge.grade({ kata: slug, language, source, schedules: 1 }), 'broken').includes(killedBy);
  }

  async function isKilled(mutant: Mutant): Promise<void> {
    const suite = await loadSuite();
    if ((await killsEarly(mutant, { suite, schedules: kata.schedules }, knownKills)) || (await killsStatically(mutant)))
      expect(known[slug], advice).toHaveProperty([mutant.file]);
    else await isKilledLegibly(mutant, false);
  }

  return { starterFails, signaturesEarnNothing, namesItsStages, passes, isKilledLegibly, isKilled };
}
