// @slow
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { generatedFiles, tsconfig } from '#content/folder-files/generated-files.ts';
import { descriptionSchema } from '#contract/folder/description.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { root } from '#ops/build/root.ts';
import { compilerOptions, createTypeChecker } from './type-checker.ts';
import { openTypeProcess, typeAllowance, type TypeProcess } from './type-process.ts';

const counter = 'content/folder-files/counter';
const read = (folder: string, file: string): string => readFileSync(join(root, folder, file), 'utf8');

function filesWith(suite: string, folder = counter): Map<string, string> {
  const description = descriptionSchema.parse(JSON.parse(read(folder, 'kata.json')));
  return generatedFiles(root, description, []).set('suite.ts', suite);
}

/** A checker that keeps its log and the processes that it opened. */
function watchedChecker(open: () => TypeProcess = openTypeProcess) {
  const logged: string[] = [];
  const opened: TypeProcess[] = [];
  const checker = createTypeChecker(
    (line) => logged.push(line),
    () => opened[opened.push(open()) - 1]!,
  );
  onTestFinished(checker.close);
  return { check: (suite: string, folder?: string) => checker.check(filesWith(suite, folder)), logged, opened };
}

test('the checker has the options that an author’s editor has', () => {
  expect(compilerOptions).toEqual(JSON.parse(tsconfig).compilerOptions);
});

test.each(globSync('content/{katas,folder-files}/*/kata.json', { cwd: root }).map(dirname))(
  'the suite in %s has no type error',
  async (folder) => expect(await watchedChecker().check(read(folder, 'suite.ts'), folder)).toEqual([]),
);

test('a misspelt field of an earlier request is named with its line', async () => {
  const suite = `import { defineSuite } from 'quorum-dojo/kit';
    export default defineSuite({
      request({ earlier, node }) {
        console.log(earlier.filter((request) => request.node === node));
        console.log(earlier.filter((request) => request.nodeId === node));
        return { operation: 'read' };
      },
      always: { 'never-too-high': () => undefined },
      eventually: { 'all-counted': () => undefined, answered: () => undefined },
    });`;
  expect(await watchedChecker().check(suite)).toEqual([
    { line: 5, message: expect.stringContaining("Property 'nodeId' does not exist") },
  ]);
});

test('a suite that does not parse gets that error alone', async () => {
  expect(await watchedChecker().check('const a: string = 1;\nconst = ;')).toMatchObject([{ line: 2 }]);
});

test('a suite gets its first five errors, each as one short and harmless line', async () => {
  const wrong = `take({ a: { b: 1 } } as { a: { b: number } });`;
  const take = `declare function take(value: { a: { b: '\u202e${'x'.repeat(5_000)}' } }): void;`;
  const problems = await watchedChecker().check([take, ...Array<string>(9).fill(wrong)].join('\n'));
  expect(problems?.map(({ line }) => line)).toEqual([2, 3, 4, 5, 6]);
  for (const { message } of problems!) expect(message).toMatch(/^[^\n\u202e]{500}…$/);
});

test('a suite can neither read a file nor tell whether it exists', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'types-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'secret.d.ts');
  const suite = `/// <reference path="${file}" />
    /// <reference types="${folder}/secret" />
    /// <reference lib="../../${folder}/secret" />
    import type { Imported } from '${folder}/secret';
    export const imported: Imported = 1;
    export const referenced: Referenced = 1;`;
  const { check } = watchedChecker();
  const without = await check(suite);
  writeFileSync(file, `export type Imported = 'hidden'; declare global { type Referenced = 'hidden'; }`);
  expect(await check(suite)).toEqual(without);
  expect(without).toContainEqual({ line: 4, message: expect.stringContaining('Cannot find module') });
});

test('a suite does not even reach the files that the checker’s process may read', async () => {
  const suite = `/// <reference lib="dom" />
    import type {} from '${join(root, 'node_modules/typescript/lib/typescript')}';
    document.title;`;
  expect(await watchedChecker().check(suite)).toMatchObject([
    { line: 1, message: expect.stringContaining('not found') },
    { line: 2, message: expect.stringContaining('Cannot find module') },
    { line: 3, message: expect.stringContaining("Cannot find name 'document'") },
  ]);
});

/** Each line makes the compiler build 90,000 types, which is just below its own limit. */
const manyTypes = `type Digit = 0 | 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9;
${Array.from({ length: 500 }, (_, at) => `type T${at} = \`${at}-\${Exclude<Digit, 0>}${'${Digit}'.repeat(4)}\`;`).join('\n')}`;

test.each([
  ['takes too long', manyTypes, { cpuMs: 1_000 }],
  ['takes too much memory', manyTypes, { cpuMs: 60_000, memoryMib: 64 }],
  ['nests too deeply', `type Deep = ${'['.repeat(30_000)}${']'.repeat(30_000)};`, {}],
])('the checker gives up on a suite that %s, and checks the next as usual', async (_, suite, limits) => {
  const allowances = [{ ...typeAllowance, ...limits }];
  const { check, logged, opened } = watchedChecker(() => openTypeProcess(allowances.pop()));
  expect(await Promise.all([check(suite), check('')])).toEqual([undefined, []]);
  expect(logged).toEqual([]);
  await Promise.all(opened.map(({ gone }) => gone));
  expect(opened).toHaveLength(2);
});

test('a suite that is too long for the judge starts no process', async () => {
  const { check, opened } = watchedChecker();
  expect(await check(' '.repeat(sourceLimitBytes + 1))).toBeUndefined();
  expect(opened).toEqual([]);
});

test('if the machine kills the checker, it gives up and tells the operator', async () => {
  const { check, logged } = watchedChecker(() => {
    const process = openTypeProcess();
    return { ...process, attempt: (question) => process.kill().then(() => process.attempt(question)) };
  });
  expect(await check('')).toBeUndefined();
  expect(logged).toEqual([expect.stringContaining('the type checker ended with SIGKILL')]);
});
