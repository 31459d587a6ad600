// @full
import { cpSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { judgedForAuthor } from '#content/kata-files/judged-folder.ts';
import { createJudge } from '#grader/judge.ts';
import { prepareLanguage } from '#ops/commands/grade/prepare-language.ts';
import { typeProblemsIn } from '#ops/commands/kata/testing/type-problems.ts';
import { writeGenerated } from '#ops/commands/kata/write-generated.ts';
import { comparedFolders, comparedLanguages, type Comparison, folderFigures } from './folders.ts';
import { storeFolder } from './store-folder.ts';

const comparisons: Comparison[] = [
  { kata: 'quorum-register', language: 'go', earlierMs: 4_000, nowMs: 1_000, hasSameTrace: true },
  { kata: 'causal-broadcast', language: 'go', earlierMs: 200, nowMs: 100, hasSameTrace: false },
  { kata: 'replicated-kv', language: 'go', earlierMs: 9_000, nowMs: 9_000, hasSameTrace: true },
];

test('each folder weighs the same in a language’s mean, however long its verdicts take', () => {
  expect(folderFigures(comparisons, '987528bb4').slice(-2)).toMatchObject([
    { what: 'Go: relative, geometric mean', value: expect.closeTo(0.5) },
    { what: 'Go: verdicts whose trace hash differs', value: 1, unit: 'of 3' },
  ]);
});

test.each(Object.entries(comparedFolders))('%s has a solution in each language that is compared', (slug, folder) => {
  const { description, solutions } = parseFolder(readFolder(folder));
  expect(description.slug).toBe(slug);
  expect(solutions.map(({ language }) => language)).toEqual(expect.arrayContaining([...comparedLanguages]));
});

const store = parseFolder(readFolder(storeFolder));

for (const { file, language, source } of store.solutions)
  test(`the store’s ${file} passes${language === 'go' ? ' @go' : ''}`, async ({ onTestFinished }) => {
    await prepareLanguage(language, () => undefined);
    const judge = createJudge({ katas: [judgedForAuthor(store)], children: 1 });
    onTestFinished(() => judge.close());
    const verdict = await judge.grade({ kata: 'replicated-kv', language, source, seed: 1, schedules: 20 });
    expect(verdict.kind).toBe('passed');
  });

test('the store’s TypeScript fits its generated types', () => {
  using copy = mkdtempDisposableSync(join(tmpdir(), 'quorum-dojo-types-'));
  cpSync(storeFolder, copy.path, { recursive: true });
  writeGenerated(copy.path, store.description);
  expect(typeProblemsIn(copy.path)).toEqual([]);
});
