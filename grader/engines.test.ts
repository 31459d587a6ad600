import { afterAll, expect, test } from 'vitest';
import { type Language, languages } from '#contract/language/languages.ts';
import { createEngines } from './engines.ts';
import { sharedParser } from './sandbox/javascript/parser.ts';
import { defaultLimits } from './sandbox/limits.ts';
import { toyKata } from './sandbox/testing/toy.ts';

afterAll(() => sharedParser.stop());

const admitted = (source: string, language: Language) =>
  createEngines(
    [toyKata],
    sharedParser,
    defaultLimits,
    1,
  )(language).admit({ kata: toyKata, language, source, exports: {} });

const fits = `//${'é'.repeat(32_767)}`;

test('a source of exactly 64 KiB is admitted', async () => {
  expect(Buffer.byteLength(fits)).toBe(65_536);
  expect(await admitted(fits, 'typescript')).toMatchObject({ kind: 'admitted' });
});

test.each(languages)('a source in %s is measured in bytes of UTF-8 before anything parses it', async (language) => {
  for (const source of [`${fits}x`, '!'.repeat(300_000)])
    expect(await admitted(source, language)).toMatchObject({ kind: 'rejected', reason: 'too-large' });
});
