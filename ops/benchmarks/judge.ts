/**
 * `npm run bench`: measures the judge on this machine, and prints each figure beside its target.
 *
 *     npm run --silent bench -- [--json] [--thorough] [--each] [--shortest] [--against COMMIT] [--kata SLUG]
 *                               [--only languages|python|go|variants|tickers|seeded|mix|folders|passes] [--language NAME]
 *     npm run --silent bench -- --only search [--json] [--against COMMIT] [--kata SLUG|FOLDER] [--programs PATTERN]
 *                               [--seeds N|FIRST-LAST] [--measure catches|hits|solutions|cost] [--slow-timers]
 *
 * - `--against` measures only what a verdict costs: here, at that commit, and in a fresh `node` process. It takes about
 *   a quarter of an hour. With `--only mix` it compares one pass to two failures instead, in every language.
 *   With `--only folders` it compares the passes of three katas in folders, in about three minutes. `--language` narrows
 *   those to typescript, python or go.
 * - `--each` adds a row for the first counterexample of each mutant's verdicts: its length, and twice the shortest known.
 * - `--only languages` measures only what Python, Go and `grade --exec` cost, in a few minutes per kata.
 *   `--only python` or `--only go` measures one of them and its mutants, and with `--shortest` searches only those.
 *   `--only variants` measures only what a variant or a sequel costs beside its kata, and the first two folders
 *   beside Raft's election, in about a minute each.
 *   `--only passes` measures only what a pass of each kata costs in each language.
 *   `--only tickers` measures only how near its limits the fastest allowed ticker comes.
 *   `--only seeded` counts only the mutants that die without the directed schedules.
 * - `--only search` measures how often the judge catches each mutant of a kata in a folder: see judge/search.ts. It runs
 *   the folder's programs and suite outside the sandbox. `--measure` defaults to hits, solutions and cost.
 * - `--shortest` measures nothing. It searches for shorter counterexamples for about twenty minutes, and keeps them in
 *   each kata's mutants folder.
 * - `--thorough` judges every correct solution over a million schedules, 200,000 with each of five seeds, which takes
 *   hours.
 *
 * It is not a test, because other load on the machine changes the result.
 */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { isLaterKata } from '#content/reserved-slugs.ts';
import { isFurtherLanguage } from '#content/testing/solutions.ts';
import { runCommand } from '#contract/command/failure.ts';
import { parseFlags } from '#contract/command/flags.ts';
import { languages } from '#contract/language/languages.ts';
import { createJudge } from '#grader/judge.ts';
import { tryBuildGo } from '../build/try-go.ts';
import { measureAgainst } from './judge/against.ts';
import { checkOut, type EarlierJudge } from './judge/check-out.ts';
import { commonLanguages } from './judge/common-languages.ts';
import { measureExec, measureWorkingFolders } from './judge/exec.ts';
import { table, type Figure } from './judge/figures.ts';
import { comparedFolders, comparedLanguages, measureFolders } from './judge/folders.ts';
import { measuredFolders, measuredKatas, type MeasuredKata, type SolvedKata } from './judge/katas.ts';
import { measureLanguage } from './judge/languages.ts';
import * as measure from './judge/measure.ts';
import { measureMix } from './judge/mix.ts';
import { measurePasses } from './judge/passes.ts';
import { searchFolders, searchInputs } from './judge/search-inputs.ts';
import { measureSearch, programTable, searchMeasures } from './judge/search.ts';
import { measureSeededKills } from './judge/seeded-kills.ts';
import { searchShortest } from './judge/shortest-known.ts';
import * as speed from './judge/speed.ts';
import { measureTickers } from './judge/tickers.ts';
import { measureVariant } from './judge/variants.ts';

const { flags } = await runCommand(() =>
  parseFlags(process.argv.slice(2), {
    flags: {
      json: 'switch',
      thorough: 'switch',
      each: 'switch',
      shortest: 'switch',
      against: 'text',
      kata: 'list',
      language: 'list',
      only: 'text',
      programs: 'text',
      seeds: 'text',
      measure: 'list',
      'slow-timers': 'switch',
    },
  }),
);
const children = 2;
const say = (line: string) => void process.stderr.write(`${line}\n`);
const print = (figures: readonly Figure[]) =>
  console.log(flags.json ? JSON.stringify(figures, null, 2) : table(figures));

const furtherLanguages = languages.filter(isFurtherLanguage);
const parts = [
  'languages',
  ...furtherLanguages,
  'variants',
  'tickers',
  'seeded',
  'mix',
  'folders',
  'search',
  'local',
  'passes',
];
if (flags.only !== undefined && !parts.includes(flags.only)) {
  say(`There is no part "${flags.only}". Use --only with one of these: ${parts.join(', ')}.`);
  process.exit(2);
}
if ((flags.only === 'mix' || flags.only === 'folders') && flags.against === undefined) {
  say(`--only ${flags.only} compares two commits. Add --against COMMIT.`);
  process.exit(2);
}
if (flags.only === 'folders') {
  print(await runCommand(() => compareFolders(flags.against!)));
  process.exit(0);
}
if (flags.language !== undefined) {
  say('--language narrows only --only folders. Add that, or use --only python or --only go.');
  process.exit(2);
}
if (flags.only === 'local') {
  print(await runCommand(measureWorkingFolders));
  process.exit(0);
}
if (flags.only === 'search') {
  await runCommand(compareSearches);
  process.exit(0);
}
if (flags['slow-timers'] || [flags.programs, flags.seeds, flags.measure].some((flag) => flag !== undefined))
  refuse('--programs, --seeds, --measure and --slow-timers belong to --only search. Add that.');
const onlyLanguage = furtherLanguages.find((language) => language === flags.only);
const measuresFurther = flags.only !== 'variants' && flags.only !== 'seeded' && flags.against === undefined;
const wanted = onlyLanguage ? [onlyLanguage] : measuresFurther ? furtherLanguages : [];
const whyNoGo = wanted.includes('go') ? await tryBuildGo(say) : undefined;
if (whyNoGo !== undefined) say(`Cannot measure Go: ${whyNoGo}`);
const measured = wanted.filter((language) => language !== 'go' || whyNoGo === undefined);
if (onlyLanguage && measured.length === 0) process.exit(2);
const isChosen = ({ slug }: SolvedKata): boolean => flags.kata?.includes(slug) ?? true;
const katas = (await measuredKatas(measured)).filter(isChosen);
const folders = measuredFolders().filter(isChosen);
const unknown = flags.kata?.find((slug) => ![...katas, ...folders].some((kata) => kata.slug === slug));
if (unknown !== undefined) {
  say(`No coding kata is named "${unknown}".`);
  process.exit(2);
}
if (flags.only === 'passes') {
  const slugs = [...katas, ...folders].map(({ slug }) => slug);
  print(await measurePasses(slugs, ['typescript', ...measured], say));
  process.exit(0);
}
const judge = createJudge({ katas: suiteFiles(), children, log: say });
if (flags.shortest) {
  await searchShortest(judge, katas, onlyLanguage !== undefined || flags.only === 'languages', say);
  await judge.close();
  process.exit(0);
}
if (flags.against !== undefined) {
  const earlier = await checkOutOrExit(flags.against);
  if (flags.only === 'mix') {
    const inEveryLanguage = await measuredKatas(await commonLanguages(earlier, say));
    print(await measureMix(earlier, inEveryLanguage.filter(isChosen), say));
  } else print(await measureAgainst(earlier, katas, say));
  process.exit(0);
}

const figures: Figure[] = [];
const take = async (what: string, taken: Promise<Figure[]>) => {
  const startedAt = performance.now();
  figures.push(...(await taken));
  say(`${what}: ${Math.round(performance.now() - startedAt)} ms`);
};
const ofSolutions = async (kata: SolvedKata) => {
  await take(`${kata.slug}, solutions`, speed.measureSolutions(judge, kata));
  await take(`${kata.slug}, endurance`, speed.measureEndurance(judge, kata, flags.thorough ? 200_000 : 10_000));
};
const ofKata = async (kata: MeasuredKata) => {
  await ofSolutions(kata);
  if (kata.slug === 'raft-election') await take('bare loop', speed.measureBareLoop(judge, kata));
  await take(`${kata.slug}, mutants`, measure.measureMutants(judge, kata, flags.each));
  if (kata.slug === 'logical-clocks') await take('throughput', measure.measureThroughput(judge, kata, children));
};
if (flags.only !== 'tickers')
  for (const kata of katas)
    for (const further of kata.furtherLanguages)
      await take(`${kata.slug} in ${further.language}`, measureLanguage(kata, further, say));
if ([undefined, 'languages'].includes(flags.only) && katas.some(({ slug }) => slug === 'raft-election'))
  await take('grade --exec', measureExec(say));
if (flags.only === undefined || flags.only === 'variants')
  for (const kata of [...katas, ...folders])
    if (!isLaterKata(kata.slug)) await take(`${kata.slug}, as a variant`, measureVariant(kata, say));
if (flags.only === undefined || flags.only === 'tickers')
  for (const kata of katas) await take(`${kata.slug}, tickers`, measureTickers(judge, kata));
if (flags.only === 'seeded') for (const kata of katas) await take(kata.slug, measureSeededKills(kata));
if (flags.only === undefined) {
  await judge.warm();
  for (const kata of katas) await ofKata(kata);
  for (const kata of folders) await ofSolutions(kata);
  await take('memory', measure.measureMemory());
}
if (flags.only === undefined || onlyLanguage)
  for (const kata of katas)
    for (const further of kata.furtherLanguages)
      await take(`${kata.slug}, mutants in ${further.language}`, measure.measureFurtherMutants(judge, kata, further));
await judge.close();

print(figures);

async function checkOutOrExit(commit: string): Promise<EarlierJudge> {
  const earlier = await checkOut(commit);
  if (earlier) return earlier;
  say(`This repository has no commit "${commit}" that contains a judge.`);
  process.exit(2);
}

async function compareFolders(commit: string): Promise<Figure[]> {
  const slugs = narrowed(Object.keys(comparedFolders), '--kata', flags.kata);
  const asked = narrowed(comparedLanguages, '--language', flags.language);
  const earlier = await checkOutOrExit(commit);
  const common = ['typescript', ...(await commonLanguages(earlier, say, asked.includes('go')))];
  const paths = slugs.map((slug) => comparedFolders[slug]!);
  const judged = asked.filter((language) => common.includes(language));
  return measureFolders(earlier, paths, judged, say);
}

async function compareSearches(): Promise<void> {
  const hasSlowTimers = flags['slow-timers'];
  // The sandbox times the programs as they are written.
  const usual = searchMeasures.filter((measure) => measure !== 'cost' || (flags.against && !hasSlowTimers));
  const measures = flags.measure ? narrowed(searchMeasures, '--measure', flags.measure) : usual;
  if (measures.includes('cost') && !usual.includes('cost'))
    refuse('--measure cost needs --against COMMIT, and cannot have --slow-timers.');
  const pattern = programPattern(flags.programs ?? '');
  const inputs = (flags.kata ?? Object.keys(searchFolders))
    .flatMap((name) => searchInputs(searchFolder(name)))
    .filter(({ group, file }) => pattern.test(file) || pattern.test(group));
  if (inputs.length === 0)
    refuse(`Found no program in JavaScript or TypeScript${flags.programs ? ` that matches "${flags.programs}"` : ''}.`);
  const seeds = seedRange(flags.seeds ?? '10');
  const earlier = flags.against === undefined ? undefined : await checkOutOrExit(flags.against);
  const found = await measureSearch(inputs, { measures, seeds, hasSlowTimers, earlier, log: say });
  if (flags.json) return console.log(JSON.stringify(found, null, 2));
  if (found.programs.length > 0) console.log(`${programTable(found.programs, measures.includes('hits'))}\n`);
  print(found.figures);
}

function searchFolder(name: string): string {
  if (Object.hasOwn(searchFolders, name)) return searchFolders[name]!;
  if (existsSync(join(name, 'kata.json'))) return resolve(name);
  return refuse(
    `"${name}" has no kata.json. Use --kata with a kata's folder, or one of these: ${Object.keys(searchFolders).join(', ')}.`,
  );
}

function programPattern(text: string): RegExp {
  try {
    return new RegExp(text);
  } catch {
    return refuse(`--programs takes a regular expression, and "${text}" is none.`);
  }
}

function seedRange(text: string): number[] {
  const [, first = '1', last = '0'] = /^(?:(\d{1,9})-)?(\d{1,9})$/.exec(text) ?? [];
  const length = Number(last) - Number(first) + 1;
  if (length < 1 || length > 10_000)
    refuse('--seeds takes a count such as 10, or a range such as 11-20, of up to 10,000 seeds.');
  return Array.from({ length }, (_, index) => Number(first) + index);
}

function refuse(message: string): never {
  say(message);
  process.exit(2);
}

/** The choices that a repeatable flag names, or all of them if it is absent. */
function narrowed<Choice extends string>(choices: readonly Choice[], flag: string, named?: string[]): Choice[] {
  const stranger = named?.find((name) => !choices.some((choice) => choice === name));
  if (stranger === undefined) return choices.filter((choice) => named?.includes(choice) ?? true);
  return refuse(
    `--only ${flags.only} does not measure "${stranger}". Use ${flag} with one of these: ${choices.join(', ')}.`,
  );
}
