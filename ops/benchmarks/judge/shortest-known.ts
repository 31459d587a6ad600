/**
 * The shortest counterexample per mutant that a thorough search has ever found, kept as data in each kata's mutants
 * folder. Verdicts are measured against it.
 *
 * `npm run bench -- --shortest` searches again and keeps any shorter ones. If a change makes counterexamples longer for
 * a good reason, such as a trace with more detail, delete the file first.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { judgedKatas } from '#content/catalogue.ts';
import { recordKills } from '#content/testing/known-kills.ts';
import { type Mutant, mutantsOf } from '#content/testing/mutants.ts';
import { engineOf, isFurtherLanguage } from '#content/testing/solutions.ts';
import { languages } from '#contract/language/languages.ts';
import { linePerRecord } from '#contract/text/line-per-record.ts';
import { type Violation, violationsOf } from '#contract/verdict/verdict.ts';
import type { Judge } from '#grader/judge.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { root } from '#ops/build/root.ts';
import { grade } from './grade.ts';
import type { MeasuredKata, Program } from './katas.ts';

/** Events, by kata, mutant and broken rule. */
export type ShortestKnown = Record<string, Record<string, Record<string, number>>>;

const fileOf = (kata: string): string => join(root, 'content/katas', kata, 'mutants/shortest-known.json');
/** A violation missing from the file came from a static check, whose trace has one event. */
const elsewhere = 1;

/** Leaves out katas that have never been searched. */
export function readShortestKnown(): ShortestKnown {
  const searched = judgedKatas.map(({ slug }) => slug).filter((slug) => existsSync(fileOf(slug)));
  return Object.fromEntries(
    searched.map((slug) => [slug, JSON.parse(readFileSync(fileOf(slug), 'utf8')) as ShortestKnown[string]]),
  );
}

/** Events that a person steps through until the rule is broken. */
export const lengthOf = ({ counterexample }: Violation): number => counterexample.trace.events.length;

/** A counterexample's length relative to the shortest known. */
export const timesTheShortest = (known: ShortestKnown, kata: string, mutant: string, violation: Violation): number =>
  lengthOf(violation) / (known[kata]?.[mutant]?.[violation.invariant] ?? elsewhere);

/**
 * Judges each mutant with several seeds and many times the usual effort, and records any new shortest counterexamples.
 * Further languages run only in the sandbox, so their mutants get the usual effort. It keeps the lengths for the
 * languages that `katas` leave out, and with `onlyFurther` also JavaScript's. It renews the known kills too.
 */
export async function searchShortest(
  judge: Judge,
  katas: readonly MeasuredKata[],
  onlyFurther: boolean,
  say: (line: string) => void,
): Promise<void> {
  const known = readShortestKnown();
  for (const kata of katas) {
    if (!onlyFurther) await recordKills(kata.slug, kata);
    const before = known[kata.slug] ?? {};
    // Mutants that are gone are forgotten.
    const after: ShortestKnown[string] = {};
    const wanted = [...(onlyFurther ? [] : kata.mutants), ...kata.furtherLanguages.flatMap(({ mutants }) => mutants)];
    for (const mutant of await everyMutantOf(kata)) {
      const lengths = (after[mutant.file] = { ...before[mutant.file] });
      if (!wanted.includes(mutant)) continue;
      for (const seed of seeds) {
        const found = isFurtherLanguage(mutant.language)
          ? violationsOf(await grade(judge, kata, mutant, { seed }))
          : await searched(kata, mutant, seed);
        for (const violation of found)
          lengths[violation.invariant] = Math.min(lengthOf(violation), lengths[violation.invariant] ?? Infinity);
      }
      say(`${kata.slug} ${mutant.file}: ${JSON.stringify(lengths)}`);
    }
    writeFileSync(fileOf(kata.slug), linePerRecord(after));
  }
}

/** In the file's order: by engine, then by name. */
async function everyMutantOf({ slug }: MeasuredKata): Promise<Mutant[]> {
  const engines = [...new Set(languages.map(engineOf))];
  return (await Promise.all(engines.map((engine) => mutantsOf(slug, engine)))).flat();
}

const seeds = [1, 2, 3];
const effort = 5;

async function searched({ suite, schedules }: MeasuredKata, { source }: Program, seed: number): Promise<Violation[]> {
  const session = suite.open(inProcessProgram(source), { seed, schedules, effort });
  await inTime(session.exploring(Infinity), suite);
  const result = await inTime(session.concluding(), suite);
  return result.kind === 'explored' ? result.violations : [];
}
