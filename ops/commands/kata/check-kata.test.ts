import { expect, test } from 'vitest';
import { parseFolder, type WholeKata } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import type { GradeRequest, HitCount, OnSuiteReport, SuiteReport } from '#contract/judge/request.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { UsageError } from '../grade/exit-code.ts';
import { painter } from '../grade/paint.ts';
import { withoutUnjudgeable } from './check-folder.ts';
import { checkKata } from '#content/folder-files/check/check-kata.ts';
import { closingLines, findingLines } from './check-text.ts';
import { template } from './new-kata.ts';

const counter = parseFolder(readFolder(template));
const kata = { ...counter, mutants: counter.mutants.slice(0, 1) };

const passed = { kind: 'passed', bonusViolations: [] };
const failed = (invariant: string) => ({
  kind: 'failed',
  violations: [{ invariant, message: 'It broke.', counterexample: { trace: {} } }],
});
const stage = { id: 'calm', title: 'No faults', outcome: 'held' };

/** The check's text, if the solutions pass, and the mutant gets these verdicts, one per seed. Each count takes the next of `counts`. */
async function checked(
  ofMutant: object[],
  ofStarter: object = failed('answered'),
  reports: Partial<Record<'solution' | 'other', SuiteReport>> = {},
  counts: (HitCount | undefined)[] = [{ hits: 20, share: 0.1 }],
): Promise<string> {
  const grade = async ({ source, seed }: GradeRequest, onSuiteReport?: OnSuiteReport) => {
    const isSolution = kata.solutions.some((solution) => solution.source === source);
    const verdict = isSolution ? passed : source === kata.mutants[0]!.source ? ofMutant[seed! - 1] : ofStarter;
    onSuiteReport?.(reports[isSolution ? 'solution' : 'other'] ?? { share: 0 });
    return { result: { seed, ...verdict } as Verdict, cpuMs: 100 };
  };
  const judge = { grade, measureMemory: async () => undefined, countHits: async () => counts.shift() };
  const report = await checkKata(kata, judge, { seeds: ofMutant.length });
  const paint = painter(false);
  const lines = report.findings.flatMap((finding) => findingLines(finding, 'my kata', paint));
  return [...lines, ...closingLines(report, 0, paint)].join('\n');
}

test('a kata is fit although nothing has broken a rule, and what the starter breaks does not count', async () => {
  expect(await checked([failed('never-too-high')])).toMatch(
    /rule all-counted\..*\n.*rule answered\..*\n\nFit to set\.$/,
  );
});

test('the check warns if a solution’s verdict takes half of the suite’s allowance', async () => {
  const text = (solution: number, other: number) =>
    checked([failed('never-too-high')], undefined, { solution: { share: solution }, other: { share: other } });
  expect(await text(0.62, 0)).toMatch(/◌ The suite is slow: it used 62% of its allowance[^]*Fit to set\.$/);
  expect(await text(0.4, 3)).not.toContain('slow');
});

test('the check says if the suite failed after a program had', async () => {
  const other = { share: 0, failure: { message: 'It threw.', line: 5 } };
  expect(await checked([failed('never-too-high')], undefined, { other })).toMatch(
    /◌ suite\.ts fails at line 5: It threw\.[^]*Fit to set\.$/,
  );
});

const killed = failed('never-too-high');
const whole = (hits: number): HitCount => ({ hits, share: 1 });

test.each([
  [[{ hits: 20, share: 0.1 }], '●', 'hit 20 or more times per verdict.'],
  [[whole(12), { hits: 8, share: 0.5 }], '●', 'hit about 13 times per verdict.'],
  [[whole(4), whole(5), whole(6)], '●', 'hit about 5 times per verdict.'],
  [[whole(4), whole(5), whole(5)], '◌', 'hit about 4.6 times per verdict.\n  That is rare'],
  [[undefined], '●', 'with 3 seeds.\n'],
])('the check says how often a mutant is hit, and warns if that is rare: %j', async (counts, sign, words) => {
  const text = await checked([killed, killed, killed], undefined, {}, counts);
  expect(text).toContain(`${sign} The mutant merge-adds breaks never-too-high with 3 seeds.`);
  expect(text).toContain(words);
  expect(text.includes('The search may miss the bug of 1 mutant')).toBe(sign === '◌');
  expect(text).toMatch(/\nFit to set\.$/);
});

test('a mutant that sometimes survives is a warning, with its odds and its seed', async () => {
  const text = await checked([killed, passed, killed], undefined, {}, [whole(1), whole(2)]);
  expect(text).toContain('◌ The mutant merge-adds breaks never-too-high with only 2 of 3 seeds. It is hit about once');
  expect(text).toContain("'my kata' 'my kata/generated/mutants/merge-adds.ts' --seed 2");
  expect(text).toMatch(/\nFit to set\.$/);
});

test('a suite that catches none of its mutants is unfit', async () => {
  const text = await checked([passed, passed]);
  expect(text).toContain(
    '◌ The mutant merge-adds passes with 2 seeds: the search misses its bug, or its edit is harmless.',
  );
  expect(text).toMatch(/○ The suite catches none of its mutants\.[^]*Not fit to set: mend the problem above/);
});

test('a mutant must die by its own rule, though another may break first with some seeds', async () => {
  expect(await checked([failed('answered')])).toMatch(/With seed 1, it breaks answered instead\.[^]*Not fit to set/);
  expect(await checked([failed('answered'), killed])).toMatch(/it breaks answered instead\.[^]*\nFit to set/);
});

test('the check doubts `killedBy` if only another rule breaks, even if some seeds pass', async () => {
  const advice = /it breaks answered instead\..*\n.*correct or remove its `killedBy`/;
  expect(await checked([failed('answered')])).toMatch(advice);
  expect(await checked([failed('answered'), passed])).toMatch(advice);
  expect(await checked([failed('answered'), killed])).not.toMatch(advice);
});

test.each([stage, { ...stage, outcome: 'broken', earns: true }])('a starter may not earn a stage: %j', async (one) => {
  const text = await checked([failed('never-too-high')], { ...failed('answered'), stages: [one] });
  expect(text).toMatch(/○ The starter earns a stage[^]*Not fit to set/);
});

/** The text of a check in which every solution and every cheat gets its verdict, with each of two seeds. */
async function checkedWith(more: Partial<WholeKata>, verdictFor: (source: string, seed: number) => object | undefined) {
  const whole = { ...kata, mutants: [], ...more };
  const grade = async ({ source, seed }: GradeRequest) => {
    const usual = whole.solutions.some((one) => one.source === source) ? passed : failed('answered');
    return { result: { seed, ...(verdictFor(source, seed!) ?? usual) } as Verdict, cpuMs: 100 };
  };
  const report = await checkKata(
    whole,
    { grade, measureMemory: async () => undefined, countHits: async () => undefined },
    { seeds: 2 },
  );
  const lines = report.findings.flatMap((finding) => findingLines(finding, 'likes', painter(false)));
  return [...lines, ...closingLines(report, 0, painter(false))].join('\n');
}

const stopped = { ...failed('all-counted'), stages: [stage, { ...stage, outcome: 'broken' }] };
const rejected = { kind: 'rejected', reason: 'syntax', message: 'Unexpected end of file', line: 1 };

test.each([
  [[stopped, stopped], /● The cheat lazy\.js breaks all-counted with 2 seeds\. It earns 1 of 2 stages\.[^]*\nFit/],
  [[stopped, passed], /○ The cheat lazy\.js passes with seed 2\.[^]*likes\/cheats\/lazy\.js --seed 2[^]*Not fit/],
  [[rejected], /○ The cheat lazy\.js cannot be judged\.[^]*Not fit/],
])('a cheat must fail with every seed, and the check says how: %#', async (verdicts, expected) => {
  const cheats = [{ file: 'lazy.js', language: 'javascript', source: 'lazy' } as const];
  expect(await checkedWith({ cheats }, (source, seed) => (source === 'lazy' ? verdicts[seed - 1] : undefined))).toMatch(
    expected,
  );
});

test('the check gives each solution’s use of a budget, and warns if only one has met it', async () => {
  const budget = { scene: 'busy', cost: 'messages', per: 'request', max: 20, fromMs: 0 } as const;
  const rules = { few: { title: 'Few', explanation: 'Few.', budget } };
  const description = { ...kata.description, scenes: { busy: { title: 'Busy' } }, rules };
  const [first] = kata.solutions;
  const verdictFor = (source: string, seed: number) =>
    source === first!.source ? { ...passed, budgets: [{ ...budget, rule: 'few', used: 10 + seed }] } : undefined;
  const alone = await checkedWith({ description, solutions: [first!, { ...first!, file: 'copy.js' }] }, verdictFor);
  expect(alone).toContain('Messages sent per request: 11 to 12, where few allows 20.');
  expect(alone).toMatch(/◌ Only acknowledged\.js has met the scene busy, and the budget few\.[^]*\nFit/);
  expect(await checkedWith({ description }, verdictFor)).not.toContain('Only');
});

test('the judge’s own failure says nothing about the kata', async () => {
  expect(await checked([{ kind: 'internal-error', id: 'a1' }])).toMatch(/Reference: a1[^]*could not finish\.$/);
});

test('without Go, the check names what it leaves out, unless no solution would remain', async () => {
  const inGo = { file: 'gossip.go', language: 'go', source: '' } as const;
  const noGo = () => Promise.reject(new UsageError('Cannot grade Go: found no Go.'));
  const said: string[] = [];
  const say = (line: string) => void said.push(line);
  expect(await withoutUnjudgeable({ ...kata, solutions: [...kata.solutions, inGo] }, say, noGo)).toEqual(kata);
  expect(said.join()).toContain('Not checked: gossip.go. Cannot grade Go: found no Go.');
  await expect(withoutUnjudgeable({ ...kata, solutions: [inGo] }, say, noGo)).rejects.toThrow(UsageError);
});

test.each([
  ['mutants', 'a mutant that breaks another rule', { mutant: failed('answered') }],
  ['mutants', 'a suite that catches none', { mutant: passed }],
  [
    'mutants',
    'a mutant that makes the suite throw',
    { mutant: { kind: 'internal-error', kataError: { message: 'Oh.' } } },
  ],
  ['steps', 'a check that a solution fails', { check: failed('answered') }],
] as const)('%s that released versions did not read only warn of %s', async (part, _what, given) => {
  const verdicts = { mutant: failed('never-too-high'), check: passed, ...given };
  const grade = async ({ source, seed, part: asked }: GradeRequest) => {
    const isSolution = kata.solutions.some((solution) => solution.source === source);
    const ofWrong = source === kata.mutants[0]!.source ? verdicts.mutant : failed('answered');
    return { result: { seed, ...(asked ? verdicts.check : isSolution ? passed : ofWrong) } as Verdict, cpuMs: 100 };
  };
  const judge = { grade, measureMemory: async () => undefined, countHits: async () => undefined };
  const stepped = { ...kata, checks: [{ step: 1, stage: 'calm', rules: [] }] };
  expect((await checkKata(stepped, judge, { seeds: 1 })).outcome).toBe('unfit');
  const report = await checkKata({ ...stepped, warnsOnly: [part] }, judge, { seeds: 1 });
  const lines = report.findings.flatMap((finding) => findingLines(finding, '', painter(false)));
  expect([...lines, ...closingLines(report, 0, painter(false))].join('\n')).toMatch(/^[^○]*◌[^○]*Fit to set\.$/);
});
