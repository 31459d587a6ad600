/** Counts the handler's lines with the formatter of its language. */
import { readFileSync } from 'node:fs';
import { type Language, languageRecords } from '../../../../../contract/languages.ts';
import { countLines, type LineCount } from '../../../../source/line-count.ts';
import { countPythonLines, startRuff } from '../../../../source/python-line-count.ts';
import { handlerLimit } from '../../kata.ts';

let ruffIsStarted = false;

/** Ruff starts on first use, so a process that checks no Python never loads it. */
export async function handlerLength(source: string, language: Language): Promise<LineCount> {
  if (languageRecords[language].parser !== 'ruff') return countLines(source, language, handlerLimit.function);
  if (!ruffIsStarted)
    startRuff(readFileSync(new URL('ruff_wasm_bg.wasm', import.meta.resolve('@astral-sh/ruff-wasm-web'))));
  ruffIsStarted = true;
  return countPythonLines(source, 'handle_payment');
}
