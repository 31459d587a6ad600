/**
 * Rules for the source itself: one function's length, and a table's definition. Runs outside the sandbox. Hidden from
 * learners.
 */
import { readFileSync } from 'node:fs';
import { countGoLines } from '#content/source/go-line-count.ts';
import { countLines, type LineCount } from '#content/source/line-count.ts';
import { limitedFunctionIn } from '#content/source/line-limit.ts';
import { ruffIsSound, countPythonLines, startRuff } from '#content/source/python-line-count.ts';
import type { StaticChecks, StaticFinding, Submitted } from '#contract/judge/static-checks.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { handlerLimit } from '../../kata.ts';
import { claimIn } from './claim.ts';
import { handlerUnder30Lines, schemaIsAValidTable } from './rules.ts';
import { parserIsSound, tableProblem } from './table.ts';

const checks: StaticChecks = {
  rules: [schemaIsAValidTable, handlerUnder30Lines],

  async warm() {
    await handlerLength({ source: 'export function handlePayment() {}', language: 'typescript' });
    await handlerLength({ source: 'export function handlePayment() {}', language: 'javascript' });
    await tableProblem('create table warm (up text)');
  },

  async check({ texts, ...code }) {
    const schema = texts.schema ?? '';
    const problem = await tableProblem(schema, claimIn(texts));
    const table: StaticFinding[] =
      problem === null
        ? []
        : [{ invariant: schemaIsAValidTable.id, message: problem, state: { schema: schema.slice(0, 2_000) } }];
    return [...table, ...tooLong(await handlerLength(code))];
  },

  sound: () => parserIsSound() && ruffIsSound(),
};

function tooLong(count: LineCount): StaticFinding[] {
  const invariant = handlerUnder30Lines.id;
  switch (count.kind) {
    case 'counted':
      if (count.lines < handlerLimit.under) return [];
      return [
        {
          invariant,
          message: `handlePayment is ${count.lines} lines long once formatted, not counting blank lines and comments. It must be under ${handlerLimit.under}.`,
          state: { lines: count.lines },
        },
      ];
    case 'absent':
      return [
        {
          invariant,
          message: 'Your code does not define handlePayment as a function of its own, so its lines cannot be counted.',
          state: { lines: 'none' },
        },
      ];
    case 'unformattable':
      return [
        {
          invariant,
          message: `Your code cannot be formatted, so the lines of handlePayment cannot be counted: ${count.message}`,
          state: { lines: 'none' },
        },
      ];
  }
}

export default checks;

let ruffIsStarted = false;

/** Ruff starts on first use, so a process that checks no Python never loads it. */
export async function handlerLength({ source, language, formatted }: Omit<Submitted, 'texts'>): Promise<LineCount> {
  const { parser } = languageTraits[language];
  const name = limitedFunctionIn(language, handlerLimit);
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
