/** Checks the mistakes that a suite lists. The judge's script has no zod. */
import type { Description } from '#contract/folder/description.ts';
import type { FaultName } from '#contract/folder/stages.ts';
import { KataError } from '#contract/judge/suite-link.ts';
import { described } from '#grader/sim/described.ts';
import type { FactName } from '../../kit.d.ts';
import { factNames } from './fact-names.ts';

/** Without a `fact`, the suite has a test of its own. */
export interface ListedMistake {
  id: string;
  headline: string;
  fact?: FactName;
  rule?: string;
  fault?: FaultName;
  hint?: number;
  step?: number;
}

const mistakesMax = 30;
const idPattern = /^(?=.{1,40}$)[a-z][a-z\d]*(-[a-z\d]+)*$/;
const headlinePattern = /^(?=\S)[^\p{Cc}\p{Zl}\p{Zp}\ufdd0\ufdd1]{1,80}$/u;

function refuse(error: string): never {
  throw new KataError({ error });
}

/** `entries` are the suite's ids and mistakes, in which `test` is true for a function. Throws a `KataError`. */
export function readMistakes(entries: readonly unknown[], description: Description): ListedMistake[] {
  if (entries.length > mistakesMax) refuse(`The suite has ${entries.length} mistakes. Keep at most ${mistakesMax}.`);
  return entries.map((entry) => {
    const [id, given] = Array.isArray(entry) ? (entry as unknown[]) : [];
    if (typeof id !== 'string' || !idPattern.test(id))
      refuse(
        `The suite has the mistake ${described(id)}. Its id must be up to 40 lower-case letters, digits and hyphens.`,
      );
    const { test, ...mistake } = Object(given) as Record<string, unknown>;
    const problem = findProblem(mistake, test, description);
    return problem === undefined ? ({ ...mistake, id } as ListedMistake) : refuse(`The mistake \`${id}\` ${problem}.`);
  });
}

function findProblem(mistake: Record<string, unknown>, test: unknown, description: Description): string | undefined {
  const { headline, fact, rule, fault, hint, step, ...rest } = mistake;
  const [unknown] = Object.keys(rest);
  if (unknown !== undefined)
    return `takes headline, fact, test, rule, fault, hint and step, but not ${described(unknown)}`;
  if (typeof headline !== 'string' || !headlinePattern.test(headline))
    return 'needs a `headline`: one line of up to 80 characters';
  if (fact === undefined ? test !== true : test !== undefined)
    return 'needs either a `fact`, or a function as its `test`';
  const notAmong = (name: string, value: unknown, known: readonly string[]): string | undefined =>
    value === undefined || known.includes(value as string)
      ? undefined
      : `has the ${name} ${described(value)}. Use one of: ${known.join(', ')}`;
  const notNumber = (name: string, value: unknown): string | undefined =>
    value === undefined || (Number.isInteger(value) && (value as number) >= 1 && (value as number) < 100)
      ? undefined
      : `has the ${name} ${described(value)}. Give its number, counted from 1`;
  return (
    notAmong('fact', fact, factNames) ??
    notAmong('rule', rule, Object.keys(description.rules)) ??
    notAmong('fault', fault, description.faults) ??
    notNumber('hint', hint) ??
    notNumber('step', step)
  );
}
