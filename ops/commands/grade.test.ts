// @slow
import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { globSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { mutantOf, mutantsOf } from '#content/testing/mutants.ts';
import { byDepth, sample } from '#contract/testing/depth.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { type Verdict, verdictSchema, violationsOf } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { root } from '../build/root.ts';
import { exitCodeOf } from './grade/exit-code.ts';
import { readCommand } from './grade/read-command.ts';
import { verdictText } from './grade/verdict-text.ts';

const cli = fileURLToPath(new URL('./grade.ts', import.meta.url));
const solutions = globSync(join(root, 'content/katas/logical-clocks/solutions/*.{ts,js}'));
let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'grade '));
});
afterAll(() => rm(folder, { recursive: true }));

function grade(...args: string[]): Promise<{ code: number; stdout: string; stderr: string }> {
  return new Promise((resolve) => {
    execFile(process.execPath, ['--no-warnings', cli, ...args], { maxBuffer: 2 ** 26 }, (error, stdout, stderr) =>
      resolve({ code: error ? Number(error.code) : 0, stdout, stderr }),
    );
  });
}

/** The verdict for these arguments, without the seconds that the command's own processes take to start. */
async function verdictFor(...args: string[]): Promise<Verdict> {
  const { request } = await readCommand(args);
  if ('command' in request || 'built' in request) throw new Error('The judge takes no --exec');
  return judge.grade(request);
}
const textOf = (verdict: Verdict): string => verdictText(verdict, { colours: false });

async function file(name: string, text: string): Promise<string> {
  const path = join(folder, name);
  await writeFile(path, text);
  return path;
}

describe('the grade command', () => {
  test('grade passes a correct solution and prints what it tried', async () => {
    const { code, stdout, stderr } = await grade('logical-clocks', solutions[0]!);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(stdout).toMatch(/^● Passed: all \d+ rules held\.\n/);
    expect(stdout).toMatch(/400 schedules, [\d,]+ events, \d+ ms · seed \d+ · suite [0-9a-f]{12}\n$/);
  });

  test('grade --json prints only the verdict, which is the same for the same seed', async () => {
    const args = ['logical-clocks', solutions[0]!, '--json', '--seed', '42', '--schedules', '30'];
    const verdict = verdictSchema.parse(JSON.parse((await grade(...args)).stdout));
    expect(verdict).toMatchObject({ kind: 'passed', seed: 42, schedules: 30 });
    expect({ ...verdict, elapsedMs: 0 }).toEqual({ ...(await verdictFor(...args)), elapsedMs: 0 });
  });

  test('grade --part judges and replays `Process` alone', async () => {
    const { source } = await mutantOf('logical-clocks', 'live-vector-in-stamps');
    const path = await file('process.ts', source.slice(0, source.indexOf('export function')));
    const verdict = await verdictFor('logical-clocks', path, '--part', 'process', '--schedules', '30');
    expect(verdict).toMatchObject({ kind: 'failed', part: 'process' });
    const again = await verdictFor(path, '--replay', await file('part.json', JSON.stringify(verdict)));
    expect(again).toMatchObject({ kind: 'failed', part: 'process', suite: verdict.suite });
  });

  test('grade mentions promises if a Raft node fails while a vote waits in one', async () => {
    const correct = join(root, 'content/katas/raft-election/solutions/votes-as-promises.ts');
    const source = (await readFile(correct, 'utf8')).replace('this.waiting.get(from)?.();', '{}');
    const path = await file('waits.ts', source);
    const verdict = await verdictFor('raft-election', path, '--seed', '1', '--schedules', '30');
    expect(textOf(verdict)).toMatch(/^○ Failed[^]*\n\nYour code uses promises\./);
  });

  test('grade names the broken rule and the function that broke it, and shows the events', async () => {
    const mutant = await mutantOf('logical-clocks', 'receive-does-not-tick');
    const { code, stdout } = await grade('logical-clocks', await file(mutant.file, mutant.source), '--schedules', '30');
    expect(code).toBe(1);
    expect(stdout).toMatch(
      /^○ Failed: no stage holds yet\.\n[^]*\(own-entry-counts-events\) in `receive`\n {2}\S.*\n\n {2} +at {2}node {2}event/,
    );
  });

  const replayed = [
    ['logical-clocks', 'receive-does-not-tick', 'class-and-loops.ts'],
    ['raft-election', 'duplicate-votes-counted', 'roles.ts'],
    ['idempotent-payments', 'check-then-act', 'plain.js'],
    ['idempotent-payments', 'schema-of-an-unknown-type', 'plain.js'],
  ] as const;
  // Each kata's suite tests replay its own schedules, and grader/replay.test.ts a static rule.
  test.each(sample(replayed, ['receive-does-not-tick'], ([, name]) => name))(
    'a replay for %s fails again on %s, and passes on a correct solution',
    async (kata, name, right) => {
      const mutant = await mutantOf(kata, name);
      const wrong = await file(mutant.file, mutant.source);
      const verdict = await verdictFor(kata, wrong, '--seed', '7', ...byDepth(['--schedules', '30'], []));
      const saved = await file(`${kata}.json`, JSON.stringify(verdict));

      const { stage: _stage, lead: _lead, ...found } = leadOf(verdict)!;
      const again = await verdictFor('--replay', saved, wrong, '--rule', found.invariant);
      expect(again.kind).toBe('failed');
      expect(violationsOf(again).find(({ invariant }) => invariant === found.invariant)).toMatchObject({
        ...found,
        counterexample: { ...found.counterexample, shrunkFrom: expect.any(Number) },
      });

      const mended = await grade(kata, join(root, 'content/katas', kata, 'solutions', right), '--replay', saved);
      expect(mended).toMatchObject({ code: 0, stderr: '' });
      expect(mended.stdout).toMatch(/^● Replayed: this schedule breaks no required rule\..*\n\n1 schedule, /);
    },
  );

  test('grade judges a .py file with every flag, and replays its verdict', { timeout: 180_000 }, async () => {
    const [mutant] = await mutantsOf('logical-clocks', 'python');
    const flags = ['--part', 'process', '--seed', '7', '--schedules', '30', '--json'];
    const { code, stdout } = await grade('logical-clocks', await file(mutant!.file, mutant!.source), ...flags);
    expect([code, JSON.parse(stdout)]).toMatchObject([1, { kind: 'failed', part: 'process', seed: 7 }]);

    const right = join(root, 'content/katas/logical-clocks/solutions/counters.py');
    const mended = await verdictFor(right, '--replay', await file('python.json', stdout));
    expect(mended).toMatchObject({ kind: 'passed', schedules: 1, suite: JSON.parse(stdout).suite });
  });

  test(
    'grade judges a .go file from Windows with every flag, and replays its verdict @go',
    { timeout: 180_000 },
    async () => {
      const { source } = await mutantOf('logical-clocks', 'struct-copy-shares-its-slice.go');
      const path = join(folder, 'Solution.GO');
      await writeFile(path, `\uFEFF${source.replaceAll('\n', '\r\n')}`, 'utf16le');
      const flags = ['--part', 'process', '--seed', '7', '--schedules', '30', '--json'];
      const { code, stdout } = await grade('logical-clocks', path, ...flags);
      expect([code, JSON.parse(stdout)]).toMatchObject([1, { kind: 'failed', part: 'process', seed: 7 }]);

      const right = join(root, 'content/katas/logical-clocks/solutions/structs-and-slices.go');
      const mended = await verdictFor(right, '--replay', await file('go.json', stdout));
      expect(mended).toMatchObject({ kind: 'passed', schedules: 1, suite: JSON.parse(stdout).suite });
    },
  );

  test('grade exits 2 for a damaged counterexample, and blames no solution', async () => {
    const execution = { format: 'quorum-dojo-execution', version: 1, kata: 'logical-clocks', suite: '', seed: 1 };
    const saved = await file('damaged.json', JSON.stringify({ ...execution, schedule: [{ kind: 'flood' }] }));
    const { code, stdout, stderr } = await grade(solutions[0]!, '--replay', saved);
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toMatch(/^Cannot replay: .* Try adding --seed N, .*\n$/);
  });

  test('grade exits 1 for a learner’s mistake, and names the place', async () => {
    const verdict = await verdictFor('logical-clocks', await file('broken.mts', 'export const a: number = ;\n'));
    expect(exitCodeOf(verdict.kind)).toBe(1);
    expect(textOf(verdict)).toContain('○ Not judged at line 1, column 26: Unexpected ";".');
  });

  test('grade exits 2 with one line for a mistake in its arguments', async () => {
    expect(await grade('raft-election', solutions[0]!, '--part', 'process')).toEqual({
      code: 2,
      stdout: '',
      stderr: 'raft-election has no part "process". Leave out --part.\n',
    });
  });

  test('grade accepts 64 KiB with a byte order mark, odd line ends and a stray byte in a comment', async () => {
    const bytes = await readFile(solutions.find((name) => name.endsWith('.js'))!);
    const odd = Buffer.concat([
      Buffer.from('\ufeff'),
      Buffer.from(bytes.toString().replaceAll('\n', '\r\n')),
      Buffer.from('// '),
      Buffer.from([0xff]),
    ]);
    // The invalid byte becomes a three-byte replacement character.
    const full = Buffer.concat([odd, Buffer.alloc(65_536 - odd.length - 2, 'x')]);
    const path = join(folder, 'odd.js');
    await writeFile(path, full);
    expect((await verdictFor('logical-clocks', path, '--schedules', '1')).kind).toBe('passed');
    await writeFile(path, Buffer.concat([full, Buffer.from('x')]));
    expect(textOf(await verdictFor('logical-clocks', path))).toContain('65,537 bytes long');
  });

  test('grade exits 70 if the judge itself fails', () => {
    expect(
      (['passed', 'failed', 'crashed', 'exhausted', 'rejected', 'internal-error'] as const).map(exitCodeOf),
    ).toEqual([0, 1, 1, 1, 1, 70]);
  });
});
