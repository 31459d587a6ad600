// @slow
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { mutantOf } from '#content/testing/mutants.ts';
import { byDepth, isFull } from '#contract/testing/depth.ts';
import { CannotReplay } from '#contract/verdict/replay.ts';
import { rulesOf, violationsOf, type Verdict } from '#contract/verdict/verdict.ts';
import { shellWord } from '#ops/commands/help/shell-word.cjs';
import { judge } from '../sandbox/testing/shared-judge.ts';
import { kataFile, wrapping } from './testing/commands.ts';
import { grade, scratchFile } from './testing/grading.ts';
import { misfits } from './testing/page.ts';

const clocks = 'logical-clocks';
const raft = 'raft-election';
const payments = 'idempotent-payments';
const sourceOf = (kata: string, file: string): string => readFileSync(kataFile(kata, file), 'utf8');

const wrapped = (kata: string, source: string): string => wrapping(kata, scratchFile('solution.mjs', source));

/** The same source, as a module in the sandbox and as a program. */
async function both(kata: string, source: string, schedules?: number, command = wrapped(kata, source)) {
  const [{ verdict }, javascript] = await Promise.all([
    grade({ kata, command, schedules }),
    judge.grade({ kata, source, language: 'javascript', seed: 7, schedules }),
  ]);
  return { verdict, javascript };
}

const examplesOf = (verdict: Verdict) =>
  violationsOf(verdict).map(({ invariant, counterexample: { schedule, causes, trace } }) => ({
    invariant,
    schedule,
    causes,
    events: trace.events.map(({ at, node, kind, state }) => ({ at, node, kind, state })),
  }));

test.each([
  [clocks, 'draw-again.js'],
  [raft, 'plain.js'],
  [payments, 'plain.js'],
])('a program for %s gets JavaScript’s trace hash, and only documented frames', async (kata, file) => {
  const input = scratchFile('input');
  const output = scratchFile('output');
  const program = wrapping(kata, kataFile(kata, `solutions/${file}`));
  const command = `tee -a ${shellWord(input)} | ${program} | tee -a ${shellWord(output)}`;
  const { verdict, javascript } = await both(
    kata,
    sourceOf(kata, `solutions/${file}`),
    byDepth(12, undefined),
    command,
  );
  const { suite, schedules, events, traceHash } = javascript;
  expect(verdict).toMatchObject({ kind: 'passed', suite, schedules, events, traceHash });
  expect(misfits(kata, 'the judge', readFileSync(input, 'utf8'))).toEqual([]);
  expect(misfits(kata, 'your program', readFileSync(output, 'utf8'))).toEqual([]);
});

const mutants = [
  [raft, 'duplicate-votes-counted'],
  [clocks, 'sorts-the-trace'],
  [clocks, 'verify-says-fine'],
] as const;

test.each(mutants)('%s’s mutant %s also breaks its rule as an external program @full', async (kata, name) => {
  const { source, killedBy } = await mutantOf(kata, name);
  const { verdict, javascript } = await both(kata, source);
  expect(examplesOf(verdict).map((one) => one.invariant)).toContain(killedBy);
  // Behind the protocol, a modified trace has only a hole to show.
  if (name !== 'sorts-the-trace') expect(examplesOf(verdict)).toEqual(examplesOf(javascript));
});

describe('a Raft node', () => {
  const plain = sourceOf(raft, 'solutions/plain.js');

  test('a node that forgets to save gets JavaScript’s counterexample, and its replay', async () => {
    const source = plain.replace('this.#env.disk.save(', 'void (');
    const { verdict, javascript } = await both(raft, source, 6);
    expect(verdict.kind).toBe('failed');
    expect(examplesOf(verdict)).toEqual(examplesOf(javascript));
    if (!isFull) return;
    const { invariant, counterexample } = violationsOf(verdict)[0]!;
    const again = await grade({ kata: raft, command: wrapped(raft, source), replay: { ...counterexample, invariant } });
    expect(again.verdict).toMatchObject({ kind: 'failed', schedules: 1 });
    expect(examplesOf(again.verdict)[0]).toEqual(examplesOf(verdict)[0]);
  });

  test('the verdict names a misused call, even if the node then asks a question', async () => {
    const source = plain.replace('start() {', 'start() { this.#env.disk.save({ votedFor: null, log: [] });');
    const { verdict } = await grade({ kata: raft, command: wrapped(raft, source) });
    expect(verdict).toMatchObject({
      kind: 'crashed',
      error: 'currentTerm on disk is null, not a non-negative integer.',
    });
  });

  test('a node with unseeded timeouts does not pass, although it keeps every rule @full', async () => {
    const command = wrapped(raft, plain.replace('this.#env.random()', 'Math.random()'));
    const { verdict } = await grade({ kata: raft, command, schedules: 6 });
    expect(verdict).toMatchObject({
      kind: 'crashed',
      error: expect.stringMatching(/not deterministic.*boot.*setTimer/),
    });
  });

  test('a node that keeps a counter across restarts is refused for sharing state @full', async () => {
    const source = `let timers = 0;\n${plain.replace('150 * this.#env.random()', '149 * this.#env.random() + (timers++ % 1009) / 1009')}`;
    const { verdict } = await grade({ kata: raft, command: wrapped(raft, source), schedules: 6 });
    expect(verdict).toMatchObject({ kind: 'crashed', error: expect.stringContaining('share state between lives') });
  });
});

describe('logical clocks @full', () => {
  const right = sourceOf(clocks, 'solutions/draw-again.js');

  test('the verdict names an unwritten clocks function as not started', async () => {
    const source = right.replace(/(function verify\(.*\{)/, "$1 throw new Error('verify is not written yet');");
    const { verdict } = await grade({ kata: clocks, command: wrapped(clocks, source), schedules: 40 });
    expect(verdict).toMatchObject({ unfinished: true, error: '`verify` is not started.' });
  });

  test('a program can be judged on one part of the clocks kata', async () => {
    const { verdict } = await grade({ kata: clocks, part: 'process', command: wrapped(clocks, right), schedules: 12 });
    expect(verdict).toMatchObject({ kind: 'passed', part: 'process' });
  });
});

describe('a payments server', () => {
  const plain = sourceOf(payments, 'solutions/plain.js');

  test('the judge checks a payments server’s table, but not its handler’s length', async () => {
    const command = wrapped(payments, plain.replace('UNIQUE ', ''));
    const { verdict, unchecked } = await grade({ kata: payments, command, schedules: 2 });
    expect(rulesOf(verdict)?.slice(-2)).toMatchObject([
      { id: 'schema-is-a-valid-table', outcome: 'broken' },
      { id: 'handler-under-30-lines', outcome: 'not-reached' },
    ]);
    expect(unchecked.map(({ id }) => id)).toEqual(['handler-under-30-lines']);
    const replay = { seed: 1, schedule: [], invariant: 'handler-under-30-lines' };
    await expect(grade({ kata: payments, command, replay })).rejects.toThrow(CannotReplay);
  });

  test.each([
    ['failure-modes-hold', 'retryResponse: 402', 'retryResponse: 201'],
    ['keys-live-24-hours', '86400000', '3600000'],
  ])('a payments server that breaks %s gets JavaScript’s counterexample @full', async (rule, part, replacement) => {
    const { verdict, javascript } = await both(payments, plain.replace(part, replacement));
    expect(examplesOf(verdict).map(({ invariant }) => invariant)).toContain(rule);
    expect(examplesOf(verdict)).toEqual(examplesOf(javascript));
  });
});
