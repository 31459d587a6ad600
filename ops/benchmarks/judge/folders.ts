/**
 * What a pass of a kata in a folder costs beside another commit, per language. The two judges take turns on each
 * submission, so that a busy machine slows both alike. Go's figures include its build.
 */
import { join } from 'node:path';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import type { Program } from '#content/folder-files/parse-mutants.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { judgedForAuthor } from '#content/kata-files/judged-folder.ts';
import { OperatorError } from '#contract/command/failure.ts';
import { type Language, languageTraits } from '#contract/language/languages.ts';
import { billed, createJudge } from '#grader/judge.ts';
import { root } from '#ops/build/root.ts';
import type { EarlierJudge } from './check-out.ts';
import { type Figure, figuresOf, geometricMean } from './figures.ts';
import { storeFolder } from './store-folder.ts';

export const comparedFolders: Record<string, string> = {
  'quorum-register': join(root, 'content/katas/quorum-register'),
  'causal-broadcast': join(root, 'content/katas/causal-broadcast'),
  'replicated-kv': storeFolder,
};
export const comparedLanguages: readonly Language[] = ['typescript', 'python', 'go'];

/** The first verdicts also start the process, and let V8 compile the judge and Python's interpreter. */
const warmingSeeds = [100, 101];
const seeds = [1, 2, 3, 4, 5];

/** One seed's verdicts from both judges. */
export interface Comparison {
  kata: string;
  language: Language;
  earlierMs: number;
  nowMs: number;
  hasSameTrace: boolean;
}

export async function measureFolders(
  earlier: EarlierJudge,
  folders: readonly string[],
  languages: readonly Language[],
  log: (line: string) => void,
): Promise<Figure[]> {
  const comparisons: Comparison[] = [];
  for (const folder of folders) {
    const { description, solutions } = parseFolder(readFolder(folder));
    for (const language of languages) {
      const solution = solutions.find((one) => one.language === language)!;
      log(`${description.slug}: ${solution.file}`);
      comparisons.push(...(await comparePasses(earlier, folder, solution, log)));
    }
  }
  return folderFigures(comparisons, earlier.commit);
}

export async function comparePasses(
  earlier: EarlierJudge,
  folder: string,
  { file, language, source }: Program,
  log: (line: string) => void,
): Promise<Comparison[]> {
  if (!earlier.billed || !earlier.judgedFolder)
    throw new OperatorError(`${earlier.commit} cannot judge a kata in a folder; choose a later commit.`);
  const options = { children: 1, log };
  const kata = judgedForAuthor(parseFolder(readFolder(folder)));
  const earlierKata = await earlier.judgedFolder(folder);
  const before = { name: earlier.commit, billed: earlier.billed, judge: earlier.createJudge(options, [earlierKata]) };
  const now = { name: 'this checkout', billed, judge: createJudge({ ...options, katas: [kata] }) };

  async function pass(side: typeof now, seed: number): Promise<{ cpuMs: number; traceHash: string }> {
    const { result, cpuMs } = await side.billed(() => side.judge.grade({ kata: kata.slug, language, source, seed }));
    if (result.kind === 'passed') return { cpuMs, traceHash: result.traceHash };
    throw new OperatorError(`${side.name} does not pass ${file} with seed ${seed}: its verdict is ${result.kind}.`);
  }

  try {
    const comparisons: Comparison[] = [];
    for (const seed of [...warmingSeeds, ...seeds]) {
      const first = await pass(before, seed);
      const second = await pass(now, seed);
      const hasSameTrace = first.traceHash === second.traceHash;
      comparisons.push({ kata: kata.slug, language, earlierMs: first.cpuMs, nowMs: second.cpuMs, hasSameTrace });
    }
    return comparisons.slice(warmingSeeds.length);
  } finally {
    await Promise.all([before.judge.close(), now.judge.close()]);
  }
}

export function folderFigures(comparisons: readonly Comparison[], commit: string): Figure[] {
  const ratio = (some: readonly Comparison[]) => geometricMean(some.map(({ earlierMs, nowMs }) => nowMs / earlierMs));
  return [...Map.groupBy(comparisons, ({ language }) => language)].flatMap(([language, all]) => {
    const { name } = languageTraits[language];
    const byKata = Map.groupBy(all, ({ kata }) => kata);
    const differing = all.filter(({ hasSameTrace }) => !hasSameTrace).length;
    return [
      ...[...byKata].flatMap(([kata, some]) =>
        figuresOf(kata, [
          [`${name}: a pass, at ${commit}`, geometricMean(some.map(({ earlierMs }) => earlierMs)), 'ms'],
          [`${name}: a pass, now`, geometricMean(some.map(({ nowMs }) => nowMs)), 'ms'],
          [`${name}: relative`, ratio(some), 'times'],
        ]),
      ),
      ...figuresOf('', [
        [`${name}: relative, geometric mean`, ratio(all), 'times'],
        [`${name}: verdicts whose trace hash differs`, differing, `of ${all.length}`],
      ]),
    ];
  });
}
