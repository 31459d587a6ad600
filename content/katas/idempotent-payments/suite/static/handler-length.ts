/** Counts the handler's lines with the formatter of its language. */
import { readFileSync } from 'node:fs';
import { languageTraits } from '#contract/language/languages.ts';
import type { Submitted } from '#contract/judge/static-checks.ts';
import { countGoLines } from '#content/source/go-line-count.ts';
import { countLines, type LineCount } from '#content/source/line-count.ts';
import { limitedFunctionIn } from '#content/source/line-limit.ts';
import { countPythonLines, startRuff } from '#content/source/python-line-count.ts';
import { handlerLimit } from '../../kata.ts';

let ruffIsStarted = false;

/** Ruff starts on first use, so a process that checks no Python never loads it. */
export async function handlerLength({ source, language, formatted }: Omit<Submitted, 'texts'>): Promise<LineCount> {
  const [{ parser }, name] = [languageTraits[language], limitedFunctionIn(language, handlerLimit)];
  if (parser === 'gofmt')
    return formatted === undefined
      ? { kind: 'unformattable', message: 'gofmt’s text is too long.' }
      : countGoLines(formatted, name);
  if (parser !== 'ruff') return countLines(source, language, name);
  if (!ruffIsStarted)
    startRuff(readFileSync(new URL('ruff_wasm_bg.wasm', import.meta.resolve('@astral-sh/ruff-wasm-web'))));
  ruffIsStarted = true;
  return countPythonLines(source, name);
}
