/**
 * Rules for the source itself: one function's length, and a table's definition. Runs outside the sandbox. Hidden from
 * learners.
 */
import type { LineCount } from '#content/source/line-count.ts';
import { ruffIsSound } from '#content/source/python-line-count.ts';
import type { StaticChecks, StaticFinding } from '#contract/judge/static-checks.ts';
import { handlerLimit } from '../../kata.ts';
import { claimIn } from './claim.ts';
import { handlerLength } from './handler-length.ts';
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
