import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';
import { toySolution } from '../testing/toy.ts';
import { admit, type Admission } from './engine.ts';

const contract = { Counter: 'class', total: 'function', label: 'string', steps: 'array' } as const;
const admitted = (source: string, language: 'typescript' | 'javascript' = 'typescript') =>
  admit(source, language, contract);

const positionsOf = (admission: Admission) => {
  if (admission.kind !== 'admitted') throw new Error(JSON.stringify(admission));
  return admission;
};

describe('a submission at admission', () => {
  test('a syntax error has the line and column that an editor shows', async () => {
    const source = `const a = 1;\nconst text = 'ünï😀' oops;\n`;
    const column = source.split('\n')[1]!.indexOf('oops') + 1;
    expect(await admitted(source)).toMatchObject({ kind: 'rejected', reason: 'syntax', line: 2, column });
  });

  test('a rejection points at the forbidden import', async () => {
    const source = `${toySolution()}\n\nexport const load = () => import('node:fs');`;
    expect(await admitted(source)).toMatchObject({ reason: 'import', line: source.split('\n').length, column: 27 });
  });

  test('a submission may import types, in either syntax', async () => {
    const source = `import type { A } from './a';\nimport { B } from './b';\n${toySolution('let b: A | B | undefined; void b;')}`;
    expect(await admitted(source)).toMatchObject({ kind: 'admitted' });
  });

  test.each([
    [
      'a default export',
      'export default class Counter {}',
      'A default export has no name: write export class Counter.',
    ],
    [
      'a CommonJS module',
      'class Counter {}\nmodule.exports = { Counter };',
      'CommonJS (module.exports) does not work here: write export class Counter.',
    ],
    ['nothing', 'class Counter {}', 'Add export before the declaration of Counter.'],
    ['another name', 'export class MyCounter {}', 'MyCounter is exported; did you mean Counter?'],
  ])('a rejection says what to write instead of %s', async (_, source, advice) => {
    const { message } = (await admitted(source)) as { message: string };
    expect(message).toMatch(/^Your code must export .+ and .+\. /);
    expect(message.endsWith(` ${advice}`)).toBe(true);
  });

  test('a rejection names the missing exports', async () => {
    const { message } = (await admitted('export const label = 1')) as { message: string };
    expect(message).toBe(
      'Your code must export a class named Counter, a function named total and an array named steps.',
    );
  });

  test('a submission always runs in strict mode, inside its wrapper', async () => {
    const { code } = positionsOf(await admitted(toySolution('// })(); escaped()')));
    expect(code.startsWith('(function(){"use strict";')).toBe(true);
    expect(code).not.toContain('escaped');
  });

  test('a submission keeps its line numbers however it is reprinted', async () => {
    const source = `#!/usr/bin/env node\n/* a\n comment */\n${toySolution('\n\nfunction late(): never {\n  throw new Error();\n}\nvoid late;')}`;
    const { code, positions } = positionsOf(await admitted(source));
    const lines = code.split('\n');
    const line = lines.findIndex((text) => text.includes('throw new Error')) + 1;
    const expected = source.split('\n').findIndex((text) => text.includes('throw new Error')) + 1;
    expect(positions.original(line, lines[line - 1]!.indexOf('throw') + 1)).toEqual({ line: expected, column: 3 });
    expect(positions.rewrite(`at late (solution:${line}:5)`)).toBe(`at late (solution:${expected}:3)`);
  });

  test('a submission cannot bring its own source map', async () => {
    const map = Buffer.from('{"version":3,"sources":["evil"],"mappings":"AA+/////D"}').toString('base64');
    const source = `${toySolution()}\n//# sourceMappingURL=data:application/json;base64,${map}`;
    const { code, positions } = positionsOf(await admitted(source));
    const line =
      code.split('\n').findIndex((text) => text.includes("label = 'toy'") || text.includes('label = "toy"')) + 1;
    expect(positions.original(line, 5)?.line).toBe(source.split('\n').findIndex((text) => text.includes('label')) + 1);
  });
});

test('the parser recovers after a source crashes esbuild @slow', async () => {
  // Admission never lets 250 kB through, so this stands in for a smaller source that might one day do the same. It runs
  // in a separate process, which must exit by itself afterwards.
  const script = `import { sharedParser } from ${JSON.stringify(new URL('./parser.ts', import.meta.url).href)};
    const kinds = [
      await sharedParser.parse('!'.repeat(3_000_000), { loader: 'js' }),
      await sharedParser.parse('const a: number = 1', { loader: 'ts' }),
    ];
    console.log(kinds.map(({ kind }) => kind).join());`;
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', script], {
    maxBuffer: 2 ** 24,
  });
  expect(stdout.trim()).toBe('unparsable,parsed');
}, 60_000);

test.each([
  ['a method', 'class A { receive() { return 7301; } }', 'receive', 'receive'],
  ['a private method', 'class A { #step() { return 7301; } }', '#step', '#step'],
  ['a function that esbuild renamed', 'function step() { return 7301; }', 'step2', 'step'],
  ['a function assigned to a property', 'Object.prototype.send = function () { return 7301; };', '', 'send'],
  ['not if it is anonymous', '[].map(function () { return 7301; });', '', undefined],
  ['not if the program made the name up', 'function step() { return 7301; }', '\u001b[31m', undefined],
])('a verdict names a function as the learner wrote it: %s', async (_, more, generated, name) => {
  const { code, positions } = positionsOf(await admitted(toySolution(more)));
  const lines = code.split('\n');
  // esbuild puts the body on a line of its own.
  const head = lines.findIndex((line) => line.includes('7301')) - 1;
  expect(positions.nameOf(generated, head + 1, lines[head]!.indexOf('function') + 1)).toBe(name);
});
