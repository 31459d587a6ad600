/**
 * How well the judge searches a kata in a folder, beside another commit: how many verdicts catch each wrong program, and
 * with how many hits. A *hit* is an execution that fails. Hits show a change long before the share of catches does.
 */
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import { OperatorError } from '#contract/command/failure.ts';
import { root } from '#ops/build/root.ts';
import type { EarlierJudge } from './check-out.ts';
import type { Count } from './count-hits.ts';
import { aligned, type Figure, figuresOf, geometricMean, median, type Row } from './figures.ts';
import { comparePasses } from './folders.ts';
import type { Group, SearchInput } from './search-inputs.ts';

/**
 * `catches` ends each seed at its first hit, and `hits` plays on. `solutions` tries the right programs, and `cost` times
 * their passes in the sandbox.
 */
export const searchMeasures = ['catches', 'hits', 'solutions', 'cost'] as const;

export interface SearchOptions {
  measures: readonly (typeof searchMeasures)[number][];
  seeds: readonly number[];
  /** Triples the programs' time-outs and `settleMs`. Only safety rules then catch a wrong program. */
  hasSlowTimers: boolean;
  earlier: EarlierJudge | undefined;
  log: (line: string) => void;
}

/** One program's hits with each seed, by the judge's name: a commit, or `now`. */
export interface SearchResult extends Pick<SearchInput, 'kata' | 'group' | 'file'> {
  hits: Record<string, number[]>;
}

export async function measureSearch(
  inputs: readonly SearchInput[],
  options: SearchOptions,
): Promise<{ programs: SearchResult[]; figures: Figure[] }> {
  const { measures, earlier, log } = options;
  if (earlier && !earlier.judgedFolder)
    throw new OperatorError(`${earlier.commit} cannot judge a kata in a folder; choose a later commit.`);
  const solutions = inputs.filter(({ group }) => group === 'solutions');
  const wrong = inputs.filter(({ group }) => group !== 'solutions');
  const counted = [
    ...(measures.includes('catches') || measures.includes('hits') ? wrong : []),
    ...(measures.includes('solutions') ? solutions : []),
  ];
  const programs = await countAll(counted, options);
  const cost = earlier && measures.includes('cost') ? await measureCost(earlier, solutions, log) : [];
  return { programs, figures: [...searchFigures(programs, measures.includes('hits')), ...cost] };
}

/** Counts depend on no clock, so every core may work on them. */
async function countAll(inputs: readonly SearchInput[], options: SearchOptions): Promise<SearchResult[]> {
  const { measures, seeds, hasSlowTimers, earlier, log } = options;
  const checkouts = Object.entries({ ...(earlier && { [earlier.commit]: earlier.folder }), now: root });
  const results: SearchResult[] = [];
  const waiting: { count: Count; note(hits: number): void }[] = [];
  for (const { kata, group, file, folder, source } of inputs) {
    const isWrong = group !== 'solutions';
    const hitsMax = isWrong && measures.includes('hits') ? Infinity : 1;
    const terms = { folder, source, hitsMax, slowdown: hasSlowTimers ? 3 : 1, isSafetyOnly: isWrong && hasSlowTimers };
    const result: SearchResult = { kata, group, file, hits: {} };
    results.push(result);
    let left = checkouts.length * seeds.length;
    for (const [name, checkout] of checkouts) {
      const bySeed: number[] = (result.hits[name] = []);
      for (const [index, seed] of seeds.entries()) {
        const note = (hits: number): void => {
          bySeed[index] = hits;
          if (--left === 0) log(`${kata}, ${file}: ${JSON.stringify(result.hits)}`);
        };
        waiting.push({ count: { ...terms, checkout, seed }, note });
      }
    }
  }

  async function work(): Promise<void> {
    const thread = new Worker(new URL('counting-thread.ts', import.meta.url));
    try {
      for (let task = waiting.shift(); task; task = waiting.shift()) {
        thread.postMessage(task.count);
        const [hits] = (await once(thread, 'message')) as [number];
        task.note(hits);
      }
    } finally {
      await thread.terminate();
    }
  }
  await Promise.all(Array.from({ length: Math.min(availableParallelism(), waiting.length) }, work));
  return results;
}

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
const failures = (hits: readonly number[]): number => hits.filter((count) => count > 0).length;
const at = (judge: string): string => (judge === 'now' ? judge : `at ${judge}`);

export function searchFigures(results: readonly SearchResult[], hasHits: boolean): Figure[] {
  return [...Map.groupBy(results, ({ group }) => group)].flatMap(([group, programs]) =>
    Object.keys(programs[0]!.hits).flatMap((judge) => {
      const byProgram = programs.map(({ hits }) => hits[judge]!);
      const rows = groupRows(group, byProgram, hasHits);
      return figuresOf(
        '',
        rows.map(([what, ...rest]): Row => [`${group}, ${at(judge)}: ${what}`, ...rest]),
      );
    }),
  );
}

function groupRows(group: Group, byProgram: readonly number[][], hasHits: boolean): Row[] {
  const verdicts = byProgram.flat();
  if (group === 'solutions') return [['verdicts that fail', failures(verdicts), `of ${verdicts.length}`]];
  const never = byProgram.filter((hits) => failures(hits) === 0).length;
  const rows: Row[] = [
    ['verdicts that catch them', (100 * failures(verdicts)) / verdicts.length, `% of ${verdicts.length}`],
    ['never caught', never, `of ${byProgram.length}`],
  ];
  return hasHits ? [...rows, ['hits per verdict, median', median(byProgram.map(mean)), '']] : rows;
}

/** One line per program. */
export function programTable(results: readonly SearchResult[], hasHits: boolean): string {
  const judges = Object.keys(results[0]?.hits ?? {});
  const head = [
    'kata',
    'program',
    ...judges.map((judge) => `failing seeds ${at(judge)}`),
    ...(hasHits ? judges.map((judge) => `hits per verdict ${at(judge)}`) : []),
  ];
  const rows = results.map(({ kata, group, file, hits }) => [
    kata,
    group === 'solutions' ? `solutions/${file}` : file,
    ...judges.map((judge) => `${failures(hits[judge]!)} of ${hits[judge]!.length}`),
    ...(hasHits && group !== 'solutions' ? judges.map((judge) => mean(hits[judge]!).toFixed(1)) : []),
  ]);
  return aligned(head, rows, (column) => column >= 2);
}

/** Each solution weighs the same in its folder, and each folder in the mean. */
async function measureCost(
  earlier: EarlierJudge,
  solutions: readonly SearchInput[],
  log: (line: string) => void,
): Promise<Figure[]> {
  const figures: Figure[] = [];
  const ratios: number[] = [];
  for (const [kata, own] of Map.groupBy(solutions, (solution) => solution.kata)) {
    const passes = [];
    for (const solution of own) {
      log(`${kata}, ${solution.file}: timing its passes`);
      passes.push(...(await comparePasses(earlier, solution.folder, solution, log)));
    }
    const earlierMs = geometricMean(passes.map((pass) => pass.earlierMs));
    const nowMs = geometricMean(passes.map((pass) => pass.nowMs));
    ratios.push(nowMs / earlierMs);
    figures.push(
      ...figuresOf(kata, [
        [`CPU time of a pass, at ${earlier.commit}`, earlierMs, 'ms'],
        ['CPU time of a pass, now', nowMs, 'ms'],
        ['CPU time of a pass, relative', nowMs / earlierMs, 'times'],
      ]),
    );
  }
  if (ratios.length === 0) return [];
  return [...figures, ...figuresOf('', [['CPU time of a pass, relative, mean of the folders', mean(ratios), 'times']])];
}
