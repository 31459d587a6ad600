/** What the judge made of mechanical mutants, as counts and as a list for a person to go through. Pure. */
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { MechanicalMutant } from './mechanical-mutants.ts';

/** `same` and `different` both passed, with or without the solution's own trace. */
export type Fate = 'failed' | 'crashed' | 'exhausted' | 'rejected' | 'same' | 'different';

type Judged = Pick<Verdict, 'kind' | 'traceHash'>;

/** Both verdicts must have one seed. Throws for our own failure, which says nothing about the mutant. */
export function fateOf({ kind, traceHash }: Judged, solution: Judged): Fate {
  if (kind === 'internal-error') throw new Error('the judge failed on a mutant');
  if (kind !== 'passed') return kind;
  return traceHash === solution.traceHash ? 'same' : 'different';
}

export type Tried = Pick<MechanicalMutant, 'file' | 'line' | 'was' | 'becomes'> & { fate: Fate };

export interface KataFates {
  kata: string;
  /** How many mutants its solutions have, of which `tried` is a choice. */
  possible: number;
  tried: Tried[];
}

const oneLine = (code: string): string => code.replaceAll(/\s+/g, ' ').replace(/^(.{99}).{2,}/, '$1…');

export function fatesText({ kata, possible, tried }: KataFates): string {
  const having = (fate: Fate): Tried[] => tried.filter((one) => one.fate === fate);
  const caught = (['failed', 'crashed', 'exhausted', 'rejected'] as const).map(
    (fate) => `${having(fate).length} ${fate}`,
  );
  return [
    `${kata}: ${tried.length} of ${possible} mutants: ${caught.join(', ')}.`,
    `${having('same').length} passed with their solution’s trace, and ${having('different').length} with another:`,
    ...having('different').map(
      ({ file, line, was, becomes }) => `  ${file}:${line}  ${oneLine(was)}  →  ${oneLine(becomes)}`,
    ),
  ].join('\n');
}
