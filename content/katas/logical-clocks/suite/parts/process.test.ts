import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { findKill } from '#content/testing/find-kill.ts';
import { wrongMarks } from '#content/testing/marks.ts';
import { applied, type Edit, mutantsOf } from '#content/testing/mutants.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { processRules } from '../rules/process.ts';
import suite from './process.ts';

const kata = 'logical-clocks';

const whole = readFileSync(join(import.meta.dirname, '../../solutions/class-and-loops.ts'), 'utf8');
const request = { kata, language: 'typescript', source: whole.slice(0, whole.indexOf('export function')) } as const;
const part = { ...request, part: 'process' };

test('a right `Process` alone passes the part, under a suite of its own, but not the whole kata', async () => {
  const verdict = await judge.grade(part);
  const ofWhole = await judge.grade(request);
  expect(verdict).toMatchObject({ kind: 'passed', part: 'process', schedules: 400, invariants: processRules.length });
  expect(verdict.kind === 'passed' && verdict.rules?.filter(({ outcome }) => outcome !== 'held')).toEqual([]);
  expect(ofWhole).toMatchObject({ kind: 'rejected', reason: 'missing-export' });
  expect(ofWhole).not.toHaveProperty('part');
  expect(verdict.suite).not.toBe(ofWhole.suite);
  expect(await judge.run(part)).toMatchObject({ kind: 'ran', complaints: [] });
});

test('bare signatures count as not started', async () => {
  const source = (await readKataTexts(kata)).signatures.typescript!;
  expect(await judge.grade({ ...part, source })).toMatchObject({ kind: 'crashed', unfinished: true });
});

test('the verdict names a method that is still a bare signature as not started', async () => {
  const source = part.source.replace(/(receive\(.*\{)[^]*?return .*/, '$1 throw new Error();');
  expect(await judge.grade({ ...part, source })).toMatchObject({
    unfinished: true,
    error: '`Process.receive` is not started.',
  });
});

const zeros = 'this.vector = new Array(processCount).fill(0);';
const withState = (state: string, ...edits: Edit[]) => ({
  ...part,
  source: `${state}\n${applied(edits, part.source)}`,
});

test.each([
  [
    'shares one vector',
    withState('const all: number[] = [];', [zeros, 'all.length = processCount; this.vector = all.fill(0);']),
    /^These processes come from one module\. .* entry for another process changed\. .* module-level or static variable\.$/,
  ],
  [
    'keeps the length of its first vector',
    withState('let first: number[];', [zeros, 'this.vector = [...(first ??= new Array(processCount).fill(0))];']),
    /^These processes come from one module, which had run an execution with processCount = \d before\./,
  ],
])('a `Process` that %s within its module fails the part, and again in a replay', async (_, wrong, sentence) => {
  const verdict = await judge.grade({ ...wrong, seed: 1 });
  if (verdict.kind !== 'failed') throw new Error(verdict.kind);
  const { invariant, message, counterexample } = verdict.violations[0]!;
  expect(message).toMatch(sentence);
  expect(verdict.violations.flatMap((violation) => wrongMarks(kata, violation))).toEqual([]);
  const replay = { invariant, seed: counterexample.seed, schedule: counterexample.schedule };
  expect(await judge.grade({ ...wrong, seed: 1, replay })).toHaveProperty('violations.0.message', message);
  expect(await judge.grade({ ...part, seed: 1, replay })).toMatchObject({ kind: 'passed' });
});

test('the verdict does not blame the module for an unrelated mistake', async () => {
  const verdict = await judge.grade(withState('', ['this.vector.slice()', 'this.vector']));
  expect(verdict.kind).toBe('failed');
  expect(JSON.stringify(verdict)).not.toContain('one module');
});

test('a `Process` may keep its vector in a table of the module, under its id', async () => {
  const accessors = 'get vector() { return table[this.id]; } set vector(vector) { table[this.id] = vector; }';
  const right = withState('const table: number[][] = [];', ['vector: number[];', accessors]);
  expect(await judge.grade(right)).toMatchObject({ kind: 'passed' });
});

test.each(['verify', 'constructor'])('the judge refuses the unknown part %s', async (name) => {
  await expect(judge.grade({ ...request, part: name })).rejects.toThrow(RangeError);
});

test('the part kills every mutant of a clock rule whose bug shows outside `simulate`', async () => {
  const mutants = (await mutantsOf(kata)).filter(({ killedBy }) => processRules.some(({ id }) => id === killedBy));
  expect(mutants.length).toBeGreaterThan(30);
  const inSimulate = ['delivers-an-empty-message.ts', 'trace-shares-the-live-vector.ts'];
  for (const mutant of mutants.filter(({ file }) => !inSimulate.includes(file)))
    expect(await findKill(mutant, { suite, schedules: 1000 }), mutant.file).toBeDefined();
});
