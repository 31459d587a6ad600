/**
 * Programs as a learner submits them on the way to a solution: the early stages work, and the rest is missing. Some
 * break many rules at once and others end early, so their verdicts do not cost what a mutant's does.
 */
import { transformSync } from 'esbuild';
import { fileNameIn, type Language } from '#contract/language/languages.ts';
import { withoutHead } from '../mutants.ts';
import { engineOf, type Program, solutionsOf } from '../solutions.ts';
import { clocks } from './clocks.ts';
import { type Unbuilding, withCut } from './cuts.ts';
import { payments } from './payments.ts';
import { raft } from './raft.ts';

export interface HalfBuilt extends Program {
  /** How many of the kata's stages it passes. */
  holds: number;
}

const unbuildings: Readonly<Record<string, Unbuilding>> = {
  'logical-clocks': clocks,
  'raft-election': raft,
  'idempotent-payments': payments,
};

export const halfBuiltKatas = Object.keys(unbuildings);

/** The earliest first. Every language has the same steps. Throws unless the kata is one of `halfBuiltKatas`. */
export function halfBuiltOf(slug: string, language: Language): HalfBuilt[] {
  const unbuilding = unbuildings[slug];
  if (!unbuilding) throw new Error(`${slug} has no half-built programs`);
  const engine = engineOf(language);
  let rest = withoutHead(solutionsOf(slug, engine).find(({ file }) => file === unbuilding.solutions[engine])!.source);
  const programs = unbuilding.steps.map(({ holds, [engine]: cuts }) => {
    rest = cuts.reduce(withCut, rest);
    const source = language === 'javascript' ? transformSync(rest, { loader: 'ts' }).code : rest;
    return { file: fileNameIn(language, `half-built-${holds}`), language, source, holds };
  });
  return programs.toReversed();
}
