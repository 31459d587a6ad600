import { expect, test } from 'vitest';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { judgedFolder } from '#content/kata-files/judged-folder.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { root } from '#ops/build/root.ts';
import { countHits, slowed } from './count-hits.ts';
import { searchFolders, searchInputs } from './search-inputs.ts';
import { measureSearch, programTable, searchFigures, type SearchResult } from './search.ts';

const inputs = Object.values(searchFolders).flatMap(searchInputs);
const named = (file: string) => inputs.find((input) => input.file === file)!;
const usual = { checkout: root, seed: 1, hitsMax: Infinity, slowdown: 1, isSafetyOnly: false };

test('the inputs have 26 deep bugs and two wrong registers', () => {
  const groups = Object.groupBy(inputs, ({ group }) => group);
  expect([groups['deep bugs']!.length, groups['wrong registers']!.length]).toEqual([26, 2]);
});

test('each group gets its share of catches, and each program a line', () => {
  const results: SearchResult[] = [
    { kata: 'toy', group: 'mutants', file: 'rare.js', hits: { abc1234: [0, 0], now: [0, 3] } },
    { kata: 'toy', group: 'mutants', file: 'plain.js', hits: { abc1234: [1, 0], now: [20, 30] } },
    { kata: 'toy', group: 'solutions', file: 'right.js', hits: { abc1234: [0, 0], now: [0, 1] } },
  ];
  expect(searchFigures(results, false).map(({ what, value }) => [what, value])).toEqual([
    ['mutants, at abc1234: verdicts that catch them', 25],
    ['mutants, at abc1234: never caught', 1],
    ['mutants, now: verdicts that catch them', 75],
    ['mutants, now: never caught', 0],
    ['solutions, at abc1234: verdicts that fail', 0],
    ['solutions, now: verdicts that fail', 1],
  ]);
  expect(programTable(results, true)).toMatch(/^toy +rare\.js +0 of 2 +1 of 2 +0\.0 +1\.5$/m);
});

test('the benchmark counts as many hits as the sandbox does @full', async () => {
  const { folder, kata, language, source } = named('picks-first-accepted.js');
  const { description, suite } = parseFolder(readFolder(folder));
  const hits = await countHits({ ...usual, folder, source });
  const inSandbox = await judge
    .on(judgedFolder(description, suite))
    .countHits({ kata, language, source, seed: 1 }, 1e6);
  expect(hits).toBeGreaterThan(0);
  expect(inSandbox).toEqual({ hits, share: 1 });
});

test('a slowed program waits three times as long, and its own clock does not show that', () => {
  const source = 'export class Node { constructor(env) { env.setTimer(env.now() + env.id); } }';
  const Node = slowed(inProcessProgram(source), 3).instantiate().Node as new (environment: object) => object;
  const waits: number[] = [];
  void new Node({ id: 1, now: () => 300, setTimer: (ms: number) => waits.push(ms) });
  expect(waits).toEqual([303]);
});

test('a missing answer is no hit if only safety rules count @full', async () => {
  const silent = {
    ...usual,
    folder: searchFolders.consensus!,
    source: 'export class Node { propose() {} receive() {} }',
  };
  expect(await countHits({ ...silent, hitsMax: 1 })).toBe(1);
  expect(await countHits({ ...silent, isSafetyOnly: true })).toBe(0);
});

test('a sweep for catches ends each seed at its first hit @full', async () => {
  const options = { measures: ['catches'] as const, seeds: [1, 2], hasSlowTimers: true, earlier: undefined, log() {} };
  const { programs } = await measureSearch([named('paxos.js'), named('ballots-not-unique.js')], options);
  expect(programs).toMatchObject([{ file: 'ballots-not-unique.js', hits: { now: [1, 1] } }]);
});

// A verdict misses the rarest of them about once in 15 seeds.
test.each(inputs.filter(({ group }) => group === 'deep bugs' || group === 'wrong registers'))(
  'the search catches $file with one of two seeds @slow',
  async ({ folder, source }) => {
    const hitsWith = (seed: number) => countHits({ ...usual, folder, source, seed, hitsMax: 1 });
    expect((await hitsWith(1)) || (await hitsWith(2))).toBe(1);
  },
);
