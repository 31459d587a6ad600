import { expect, test } from 'vitest';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import type { GradeRequest, OnSuiteReport, SuiteReport } from '#contract/judge/request.ts';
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
const failed = (invariant: string) => ({ kind: 'failed', violations: [{ invariant, message: 'It broke.' }] });
const stage = { id: 'calm', title: 'No faults', outcome: 'held' };

/** The check's text, if the solutions pass, and the mutant gets these verdicts, one per seed. */
async function checked(
  ofMutant: object[],
  ofStarter: object = failed('answered'),
  reports: Partial<Record<'solution' | 'other', SuiteReport>> = {},
): Promise<string> {
  const grade = async ({ source, seed }: GradeRequest, onSuiteReport?: OnSuiteReport) => {
    const isSolution = kata.solutions.some((solution) => solution.source === source);
    const verdict = isSolution ? passed : source === kata.mutants[0]!.source ? ofMutant[seed! - 1] : ofStarter;
    onSuiteReport?.(reports[isSolution ? 'solution' : 'other'] ?? { share: 0 });
    return { result: { seed, ...verdict } as Verdict, cpuMs: 100 };
  };
  const report = await checkKata(kata, { grade, measureMemory: async () => undefined }, { seeds: ofMutant.length });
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

test('a mutant that sometimes survives is a problem, with its odds and its seed', async () => {
  const text = await checked([failed('never-too-high'), passed, failed('never-too-high')]);
  expect(text).toContain('○ The mutant merge-adds breaks never-too-high with only 2 of 3 seeds.');
  expect(text).toContain("'my kata' 'my kata/generated/mutants/merge-adds.ts' --seed 2");
  expect(text).toContain('Not fit to set');
});

test('a mutant must die by its own rule', async () => {
  expect(await checked([failed('answered')])).toContain('With seed 1, it breaks answered instead.');
});

test('a starter may not earn a stage', async () => {
  const text = await checked([failed('never-too-high')], { ...failed('answered'), stages: [stage] });
  expect(text).toMatch(/○ The starter earns a stage[^]*Not fit to set/);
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
