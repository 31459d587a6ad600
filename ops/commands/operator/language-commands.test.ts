// @slow
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readAddedLanguages, writeAddedLanguages } from '#contract/command/added-languages.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { goStateOf, goStateWords } from '#ops/server/installation/added-go.ts';
import { emptyMachine } from '#prisma/embedded/builds/testing/machine.ts';
import { addLanguage, removeLanguage } from './language-commands.ts';
import { findFault } from './prove-go.ts';

const quiet = () => undefined;
const running = new AbortController().signal;
const somePlace = (addedLanguages?: string) => ({ dataDir: emptyMachine().top, addedLanguages });

test('a built toolchain switches nothing on until the operator adds Go @go', { timeout: 120_000 }, async () => {
  const place = somePlace();
  expect(goStateWords(goStateOf(place))).toContain('To add it, run npm run operator -- add-language go');
  await addLanguage('Go', place, quiet, running);
  expect(goStateOf(place)).toEqual({ kind: 'ready' });
  removeLanguage('go', place, quiet);
  expect(goStateOf(place)).toEqual({ kind: 'not-added' });
});

test('an interrupted add-language adds nothing', async () => {
  const place = somePlace();
  const said: string[] = [];
  await expect(addLanguage('go', place, (line) => said.push(line), AbortSignal.abort())).rejects.toThrow('aborted');
  expect([said.at(-1), existsSync(join(place.dataDir, 'languages'))]).toEqual(['Stopped. Go was not added.', false]);
});

test('add-language’s self-test fails unless the solution passes and the mutant fails', async () => {
  const judging = (kind: Verdict['kind']) => ({
    grade: async () => ({ ...internalErrorVerdict({ id: '1', kata: 'raft-election' }), kind }) as Verdict,
  });
  expect(await findFault(judging('internal-error'), quiet)).toMatch(/^the solution .* internal-error$/);
  expect(await findFault(judging('passed'), quiet)).toMatch(/^the mutant .* got the verdict passed/);
});

test.each([
  ['rust', undefined, 'unknown language rust; you can add or remove only go.'],
  ['python', undefined, 'Python is built in, so every worker always has it.'],
  ['go', 'none', 'ADDED_LANGUAGES=none overrides this command; change or unset that variable.'],
])('adding %s with ADDED_LANGUAGES=%s is refused in a sentence', async (language, variable, sentence) => {
  await expect(addLanguage(language, somePlace(variable), quiet, running)).rejects.toThrow(sentence);
});

test('add-language refuses an unwritable data directory before it builds', async () => {
  const file = join(somePlace().dataDir, 'file');
  writeFileSync(file, '');
  const place = { dataDir: join(file, 'data'), addedLanguages: undefined };
  await expect(addLanguage('go', place, quiet, running)).rejects.toThrow('cannot use the data directory');
});

test('ADDED_LANGUAGES overrides the recorded choice', () => {
  const { dataDir } = somePlace();
  writeAddedLanguages(dataDir, ['go']);
  const read = (addedLanguages: string | undefined) => readAddedLanguages({ dataDir, addedLanguages });
  expect([read(undefined), read('none')]).toEqual([['go'], []]);
});
