/** Makes mutants of a solution by machine, with Stryker's instrumenter: each changes one expression or block. */
import { createHash } from 'node:crypto';
import { Instrumenter } from '@stryker-mutator/instrumenter';
import type { Program } from '../judge/katas.ts';

/** `file` is the solution's. */
export interface MechanicalMutant extends Program {
  /** Where the change begins in the solution, from 1. */
  line: number;
  was: string;
  becomes: string;
}

/** A logger whose methods do nothing, and answer that no level is enabled. */
const silent = new Proxy({}, { get: () => () => false }) as ConstructorParameters<typeof Instrumenter>[0];

/** Any other replacement is an expression, and needs parentheses to keep its place in its parent. */
const isStatement = (code: string, mutator: string): boolean =>
  mutator === 'BlockStatement' || /^(case\b|default:|for\b|;$)/.test(code);

/** Every mutant of the solution that Stryker knows. */
export async function mutate(solution: Program): Promise<MechanicalMutant[]> {
  const { file, source } = solution;
  const { mutants } = await new Instrumenter(silent).instrument([{ name: file, content: source, mutate: true }], {
    plugins: null,
    excludedMutations: [],
    ignorers: [],
  });
  const lineStarts = [0, ...[...source.matchAll(/\n/g)].map(({ index }) => index + 1)];
  const offsetOf = ({ line, column }: { line: number; column: number }): number => lineStarts[line]! + column;
  return mutants.map(({ location, replacement: becomes, mutatorName }) => {
    const start = offsetOf(location.start);
    const end = offsetOf(location.end);
    const code = isStatement(becomes, mutatorName) || mutatorName === 'StringLiteral' ? becomes : `(${becomes})`;
    const mutated = source.slice(0, start) + code + source.slice(end);
    return { ...solution, source: mutated, line: location.start.line + 1, was: source.slice(start, end), becomes };
  });
}

/** A seeded choice of `count` mutants, in their order. A change to one solution hardly affects the others' share. */
export function choose(mutants: readonly MechanicalMutant[], count: number, seed: number): MechanicalMutant[] {
  const lotOf = ({ source }: MechanicalMutant): number =>
    createHash('sha256').update(`${seed}\n${source}`).digest().readUIntBE(0, 6);
  const drawn = mutants.map((mutant) => ({ mutant, lot: lotOf(mutant) })).sort((a, b) => a.lot - b.lot);
  const chosen = new Set(drawn.slice(0, count).map(({ mutant }) => mutant));
  return mutants.filter((mutant) => chosen.has(mutant));
}
