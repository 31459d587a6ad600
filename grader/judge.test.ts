import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import type { GradeRequest } from '#contract/judge/request.ts';
import { runReportSchema } from '#contract/verdict/run-report.ts';
import { verdictSchema } from '#contract/verdict/verdict.ts';
import { billed, createJudge } from './judge.ts';
import { chooseStep } from './sandbox/confine/choose-step.ts';
import { createParser } from './sandbox/javascript/parser.ts';
import { hastyJudge } from './sandbox/testing/hasty-judge.ts';
import { judgeWith } from './sandbox/testing/shared-judge.ts';
import { toyKata, toySolution } from './sandbox/testing/toy.ts';
import { troubledParsers } from './sandbox/testing/troubled.ts';

const judge = judgeWith({ katas: [toyKata] });
const two = createJudge({ children: 2, katas: [toyKata] });
afterAll(() => Promise.all([judge.close(), two.close()]));

const request = (source: string, more: Partial<GradeRequest> = {}): GradeRequest => ({
  kata: 'toy',
  language: 'typescript',
  source,
  ...more,
});
const timeless = (value: object) => ({ ...value, elapsedMs: 0 });

describe('a verdict', () => {
  test('the same source gets the same verdict byte for byte, in any process', async () => {
    const source = toySolution('if (Math.random() < 0.01) throw new Error(`${Math.random()} ${Date.now()}`);');
    const verdicts = [
      await judge.grade(request(source)),
      await judge.grade(request(source)),
      await two.grade(request(source)),
    ];
    expect(new Set(verdicts.map((verdict) => JSON.stringify(timeless(verdict)))).size).toBe(1);
  });

  test('a verdict uses the requested seed, or derives one from the source', async () => {
    const asked = await judge.grade(request(toySolution(), { seed: 7 }));
    const own = await judge.grade(request(toySolution()));
    const another = await judge.grade(request(toySolution('// another')));
    expect(asked.seed).toBe(7);
    expect(own.seed).not.toBe(another.seed);
  });

  test('an installation’s secret makes seeds repeatable but unpredictable', async () => {
    const keys = [1, 1, 2];
    const seedKey = async () => new Uint8Array(32).fill(keys.shift()!);
    const keyed = judgeWith({ katas: [toyKata], seedKey });
    onTestFinished(() => keyed.close());
    const seeds: number[] = [(await judge.grade(request(toySolution()))).seed];
    while (seeds.length < 4) seeds.push((await keyed.grade(request(toySolution()))).seed);
    expect(seeds[1]).toBe(seeds[2]);
    expect(new Set(seeds).size).toBe(3);
  });

  test.each([
    ['setTimeout(() => {}, 100);', 'setTimeout does not exist here. Instead, use a good book.'],
    [
      "const { createHash } = require('crypto');",
      'require does not exist here. Instead, use only the language and what the contract passes to your code.',
    ],
  ])('a verdict names a missing global and what to use instead: %s', async (line, message) => {
    const error = `ReferenceError: ${message}`;
    expect(await judge.grade(request(toySolution(line)))).toMatchObject({ kind: 'crashed', error, line: 9 });
  });

  test('a program may test whether a global exists, or declare its own with that name', async () => {
    const own = toySolution(
      "if (typeof setTimeout !== 'undefined' || typeof process === 'object') throw new Error();\n{ const process = { env: 1 }; if (typeof process !== 'object' || process.env !== 1) throw new Error(); }",
    );
    expect(await judge.grade(request(own))).toMatchObject({ kind: 'passed' });
  });

  test('a verdict names the function that never returns, although it calls others @slow', async () => {
    const source = toySolution(
      'const next = (n: number) => n + 1;\nfunction forever(n: number) {\n  while (n > 0) n = next(n);\n}\nforever(1);',
    );
    const endless = { name: 'forever', line: 10, schedule: 1 };
    const hasty = hastyJudge(200, { katas: [toyKata] });
    onTestFinished(() => hasty.close());
    expect(await hasty.gradeEndless(request(source))).toMatchObject({ kind: 'exhausted', resource: 'time', endless });
  });

  test('a verdict explains that values passed to the code are frozen', async () => {
    const sorting = toySolution().replace('numbers.reduce(', 'Object.freeze([...numbers]).sort().reduce(');
    expect(await judge.grade(request(sorting))).toMatchObject({
      kind: 'crashed',
      error: expect.stringMatching(
        /^TypeError: .*\. Values passed to your code are frozen\. Change a copy instead\.$/,
      ) as string,
    });
  });

  test('a verdict places a crash in the learner’s own source', async () => {
    const source = toySolution().replace('return (this.n += n);', '\n\n  throw new RangeError(`at ${n}`);');
    const verdict = await judge.grade(request(source));
    expect(verdict).toMatchObject({
      kind: 'crashed',
      error: 'RangeError: at 1',
      line: source.split('\n').findIndex((line) => line.includes('throw')) + 1,
    });
  });

  test('the judge counts the schedules that it explores, and reports its progress', async () => {
    const seen: number[] = [];
    const slow = toySolution().replace('return (this.n', 'for (let i = 0; i < 300_000; i += 1); return (this.n');
    const verdict = await judge.grade(request(slow, { schedules: 400 }), (schedules) => seen.push(schedules));
    expect(verdict).toMatchObject({ kind: 'passed', schedules: 400 });
    expect(seen.length).toBeGreaterThan(0);
    expect(seen).toEqual([...seen].sort((a, b) => a - b));
  });

  test('every kind of verdict is well-formed, and carries its provenance', async () => {
    for (const source of [toySolution(), toySolution('throw 1;'), 'export {', 'import "x"', '!'.repeat(70_000)]) {
      const verdict = verdictSchema.parse(await judge.grade(request(source)));
      expect(verdict).toMatchObject({
        kata: 'toy',
        invariants: 1,
        suite: expect.stringMatching(/^[0-9a-f]{12}$/) as string,
      });
    }
  });

  test('submissions that are judged at once share nothing', async () => {
    const sources = [
      toySolution(),
      toySolution('throw new Error("mine");'),
      toySolution('// x'),
      'export const label = 1;',
    ];
    const kinds = (await Promise.all([...sources, ...sources].map((source) => two.grade(request(source))))).map(
      ({ kind }) => kind,
    );
    expect(kinds).toEqual([...Array(2)].flatMap(() => ['passed', 'crashed', 'passed', 'rejected']));
  });
});

test('a source that keeps the parser busy holds up no other @slow', async () => {
  await two.warm();
  const judged: string[] = [];
  const grade = async (source: string) => void judged.push((await two.grade(request(source))).kind);
  await Promise.all([grade('A<'.repeat(30_000)), grade(toySolution())]);
  expect(judged).toEqual(['passed', 'rejected']);
});

test('a judge that cannot prepare Python says why as it warms up, and judges other languages @slow', async () => {
  const lines: string[] = [];
  const python = { module: 'toy', stub: '', driverFile: 'missing.py' };
  const broken = createJudge({ children: 1, katas: [{ ...toyKata, python }], log: (line) => lines.push(line) });
  onTestFinished(() => broken.close());
  await broken.warm();
  expect(lines).toEqual([expect.stringMatching(/^Python submissions are not judged.*missing\.py/)]);
  expect(await broken.grade(request(toySolution()))).toMatchObject({ kind: 'passed' });
});

describe('a verdict’s CPU time', () => {
  test('the judge bills CPU time only to the job that used it', async () => {
    const loop = toySolution('for (let i = 0; i < 1e8; i++);');
    const [slow, fast] = await Promise.all(
      [loop, 'no code'].map((source) => billed(() => judge.grade({ ...request(source), schedules: 1 }))),
    );
    expect(slow!.cpuMs).toBeGreaterThan(50);
    expect(fast!.cpuMs).toBeLessThan(slow!.cpuMs);
  });
});

describe('a verdict’s peak memory', () => {
  const taking = (mib: number) => request(toySolution(`new Uint8Array(${mib} * 2 ** 20).fill(1);`), { schedules: 1 });

  test('the peak counts memory that the program drops at once, and nothing of an earlier job @slow', async () => {
    await judge.grade(taking(80));
    const heavy = await judge.measureMemory(taking(80));
    const light = await judge.measureMemory(taking(0));
    expect(heavy!.peakMib).toBeGreaterThan(75);
    expect(light!.peakMib).toBeLessThan(40);
  });

  test('a program that runs out peaks at the limit, and one that never ran has no peak @slow', async () => {
    expect(await judge.measureMemory(taking(600))).toEqual({ peakMib: 256, limitMib: 256 });
    expect(await judge.measureMemory(request('no code'))).toBeUndefined();
  });
});

describe('the judge’s own failures', () => {
  test('our own failure gives an internal error with an id, and only the log has the reason', async () => {
    const lines: string[] = [];
    const broken = createJudge({
      children: 1,
      log: (line) => lines.push(line),
      katas: [{ ...toyKata, suiteFile: '/nowhere/secret-suite.ts' }],
    });
    const verdict = await broken.grade(request(toySolution()));
    await broken.close();
    expect(verdictSchema.parse(verdict).kind).toBe('internal-error');
    expect(JSON.stringify(verdict)).not.toContain('secret');
    expect(lines.join()).toContain('secret-suite');
    expect(verdict.kind === 'internal-error' && lines[0]!.includes(verdict.id)).toBe(true);
  });

  test('two killed parsers give an internal error, and one changes no verdict', async () => {
    const parser = createParser(troubledParsers('SIGKILL', 'SIGKILL', 'SIGKILL'));
    const troubled = createJudge({ children: 1, katas: [toyKata], parser });
    onTestFinished(() => troubled.close());
    const undisturbed = timeless(await judge.grade(request(toySolution())));
    expect(undisturbed).toMatchObject({ kind: 'passed' });
    expect(await troubled.grade(request(toySolution()))).toMatchObject({ kind: 'internal-error' });
    expect(timeless(await troubled.grade(request(toySolution())))).toEqual(undisturbed);
  });

  test('the judge throws if it is asked for an unknown kata', async () => {
    await expect(judge.grade({ ...request(''), kata: 'nope' })).rejects.toThrow('no kata "nope"');
  });
});

describe.each(['\u2028', '\u2029', '\u0085'])('the line separator %j', (separator) => {
  const text = `a${separator}b`;
  const expression = `"a" + String.fromCharCode(${separator.charCodeAt(0)}) + "b"`;

  test('a source may contain the separator', async () => {
    const source = toySolution(`if (String.raw\`${text}\` !== ${expression}) throw new Error("changed");`);
    expect(await judge.grade(request(source))).toMatchObject({ kind: 'passed' });
  });

  test.each([
    ['throw new Error("here");', 'crashed'],
    ['let = = 1;', 'rejected'],
  ])('the separator does not move the line number of %s', async (statement, kind) => {
    const source = toySolution(`const text = "${text}${text}";\n${statement}`);
    expect(await judge.grade(request(source))).toMatchObject({ kind, line: source.split('\n').length });
  });

  test('the separator stays text in an error and on the console', async () => {
    const source = toySolution(`console.log(${expression}); throw new Error(${expression});`);
    const shown = text.replace('\u0085', '\ufffd');
    expect(await judge.grade(request(source))).toMatchObject({ kind: 'crashed', error: `Error: ${shown}` });
    expect(await judge.run(request(source))).toMatchObject({ kind: 'crashed', console: shown });
  });
});

describe('a run', () => {
  test('a run returns its output once, with the learner’s own line numbers', async () => {
    const source = toySolution('const marker = 1;\nconsole.log("a\\u001b[31m", { marker }, new Error("here").stack);');
    const report = runReportSchema.parse(await judge.run(request(source)));
    const line = source.split('\n').length;
    expect(report.kind).toBe('ran');
    // The toy suite makes two instances, and each prints.
    expect(report.console.split('\n').filter((text) => text.startsWith('a␛[31m { marker: 1 }'))).toHaveLength(2);
    expect(report.console).toContain(`solution:${line}:`);
  });

  test('a run keeps its output after a crash', async () => {
    const report = await judge.run(request(toySolution('console.log("so far"); throw new Error("no further");')));
    expect(report).toMatchObject({ kind: 'crashed', error: 'Error: no further', console: 'so far' });
  });

  test('a run shows the first and the last 128 KiB of its output', async () => {
    const flood = 'for (let i = 1; i <= 100_000; i++) console.log("line", i);';
    const { kind, console } = await judge.run(request(toySolution(flood)));
    expect(kind).toBe('ran');
    const [beginning, end] = console.split(/…\n\[\d+ KiB omitted\]\n…/);
    expect(beginning).toMatch(/^line 1\nline 2\n/);
    expect(end).toMatch(/\nline 99999\nline 100000$/);
    expect([beginning!.length, end!.length + 1]).toEqual([128 * 1024, 128 * 1024]);
  });

  test('a run shows both ends of a 30 MB line', async () => {
    const report = await judge.run(request(toySolution('console.log("x".repeat(30_000_000), "the end");')));
    expect(report.kind).toBe('ran');
    expect(report.console).toMatch(/^x+…\n\[\d+ KiB omitted\]\n…x+ the end$/);
  });
});

test('every sandbox protection that this machine supports is in force', async () => {
  const walls = await judge.walls();
  expect(walls.map(({ name }) => name)).toEqual([
    'Hardened realm',
    'No credentials',
    'Permission model',
    'Network namespace',
    'Memory limit',
    'CPU time limit',
    'No native code',
    'Ordinary user',
    'No privileges',
    'No signals',
    'Data out of reach',
    'Read-only files',
    'Parser cut off',
  ]);
  const everywhere = ['Hardened realm', 'No credentials', 'Permission model', 'Memory limit', 'CPU time limit'];
  const { step } = await chooseStep();
  const allAllowed = step.apart === 'files' && (step.drops === 'user' || process.getuid?.() !== 0);
  expect(walls.filter(({ name, holds }) => !holds && (allAllowed || everywhere.includes(name)))).toEqual([]);
});
