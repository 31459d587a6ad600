import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Language } from '#contract/language/languages.ts';
import { bespokeKatas } from '../catalogue.ts';
import { handlerLimit } from '../katas/idempotent-payments/kata.ts';
import { givenContract, givenSignatures } from '../testing/given-code.ts';
import { formatSource, formatWidth } from './format-source.ts';
import { countLines } from './line-count.ts';

const content = join(import.meta.dirname, '..');
const files = (pattern: string) => globSync(pattern, { cwd: content }).sort();
const read = (file: string) => readFileSync(join(content, file), 'utf8');
const languageOf = (file: string): Language => (file.endsWith('.ts') ? 'typescript' : 'javascript');

async function format(source: string, language: Language = 'typescript', counted: string | null = null) {
  const formatted = await formatSource(source, language, counted);
  if (formatted.kind !== 'formatted') throw new Error(formatted.kind);
  return formatted;
}

const given = bespokeKatas.flatMap(({ slug }): [string, string][] => [
  [`${slug}/api.d.ts`, givenContract(slug, 'typescript')],
  [`${slug}/memory.ts`, givenSignatures(slug, 'typescript')],
  [`${slug}/memory.js`, givenSignatures(slug, 'javascript')],
]);

test.each([...files('katas/*/starter.{ts,js}').map((file): [string, string] => [file, read(file)]), ...given])(
  '%s fits 80 columns, and formatting leaves it as it is',
  async (file, source) => {
    expect(source.split('\n').filter((line) => line.length > formatWidth)).toEqual([]);
    expect((await format(source, languageOf(file), handlerLimit.function)).source).toBe(source);
  },
);

test('formatting sets quotes, semicolons and indentation, and keeps Windows line endings', async () => {
  expect((await format('if(a){b("c")}', 'javascript')).source).toBe("if (a) {\n  b('c');\n}\n");
  expect((await format('let a\r\nlet b\r\n')).source).toBe('let a;\r\nlet b;\r\n');
});

test.each<Language>(['typescript', 'javascript'])(
  'a syntax error in %s is reported with its line',
  async (language) => {
    const formatted = await formatSource('let a;\nlet b = ;\n', language, handlerLimit.function);
    expect(formatted).toEqual({ kind: 'syntax-error', line: 2, message: expect.stringMatching(/^[^\n(]+$/) });
  },
);

test('code that is nested too deeply for the formatter is not called a syntax error', async () => {
  expect(await formatSource('['.repeat(30_000) + ']'.repeat(30_000), 'javascript', null)).toEqual({ kind: 'failed' });
});

describe('the payments kata', () => {
  const answer = "return { status: 422, body: { error: 'this key was used with a different request body' } };";

  test('a handler stays wide if wrapping would raise its count, but its helpers are wrapped', async () => {
    const source = `function refuse() { ${answer} }\nexport const handlePayment = async () => { ${answer} }`;
    const formatted = await format(source, 'typescript', handlerLimit.function);
    expect(formatted.keptWide).toBe(true);
    expect(formatted.source).toContain('function refuse() {\n  return {\n    status: 422,');
    expect(formatted.source).toContain(`export const handlePayment = async () => {\n  ${answer}\n};`);
  });

  test.each(files(`katas/${'idempotent-payments'}/solutions/*.{ts,js}`))(
    'formatting %s keeps the judge’s count, and formatting again changes nothing @slow',
    async (file) => {
      const source = read(file);
      const language = languageOf(file);
      const name = handlerLimit.function;
      const once = (await format(source, language, name)).source;
      expect(await countLines(once, language, name)).toEqual(await countLines(source, language, name));
      expect((await format(once, language, name)).source).toBe(once);
    },
  );
});
