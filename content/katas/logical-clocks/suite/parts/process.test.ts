import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { createJudge } from '../../../../../grader/judge.ts';
import { readKataTexts } from '../../../../kata-files/read-kata.ts';
import { suiteFiles } from '../../../../kata-files/suite-files.ts';
import { killsEarly } from '../../../../testing/kills-early.ts';
import { mutantsOf } from '../../../../testing/mutants.ts';
import { processRules } from '../process-stage.ts';

const kata = 'logical-clocks';
const judge = createJudge({ katas: suiteFiles(), children: 1 });
afterAll(() => judge.close());

const whole = readFileSync(join(import.meta.dirname, '../../solutions/class-and-loops.ts'), 'utf8');
const request = { kata, language: 'typescript', source: whole.slice(0, whole.indexOf('export function')) } as const;
const part = { ...request, part: 'process' };

test('a right `Process` alone passes the part, under a suite of its own, but not the whole kata', async () => {
  const [verdict, ofWhole] = [await judge.grade(part), await judge.grade(request)];
  expect(verdict).toMatchObject({ kind: 'passed', part: 'process', schedules: 1000, invariants: processRules.length });
  expect(verdict.kind === 'passed' && verdict.rules?.filter(({ outcome }) => outcome !== 'held')).toEqual([]);
  expect(ofWhole).toMatchObject({ kind: 'rejected', reason: 'missing-export' });
  expect(ofWhole).not.toHaveProperty('part');
  expect(verdict.suite).not.toBe(ofWhole.suite);
  expect(await judge.run(part)).toMatchObject({ kind: 'ran', complaints: [] });
});

test('the signatures alone are not started', async () => {
  const source = (await readKataTexts(kata)).signatures.typescript!;
  expect(await judge.grade({ ...part, source })).toMatchObject({ kind: 'crashed', unfinished: true });
});

test.each(['verify', 'constructor'])('the judge refuses the unknown part %s', async (name) => {
  await expect(judge.grade({ ...request, part: name })).rejects.toThrow(RangeError);
});

test('the part kills every mutant of a clock rule whose bug shows outside `simulate`', async () => {
  const judged = { slug: kata, schedules: 1000, suiteFile: join(import.meta.dirname, 'process.ts') };
  const mutants = (await mutantsOf(kata)).filter(({ invariant }) => processRules.some(({ id }) => id === invariant));
  const survivors = [];
  for (const mutant of mutants) if (!(await killsEarly(judged, mutant, 1))) survivors.push(mutant.file);
  expect(mutants.length).toBeGreaterThan(30);
  // The prompt gives each process a module of its own, except in `simulate`.
  const sharing = ['clocks-shared-by-a-module.ts', 'vector-on-the-prototype.js'];
  const inSimulate = ['delivers-an-empty-message.ts', 'trace-shares-the-live-vector.ts'];
  expect(survivors.filter((file) => ![...sharing, ...inSimulate].includes(file))).toEqual([]);
});
