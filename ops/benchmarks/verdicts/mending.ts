/** Follows a learner who mends a program's planted bugs one by one, as its verdicts say. */
import { isDeepStrictEqual } from 'node:util';
import type { Mutant } from '#content/testing/mutants.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import type { Replay } from '#contract/verdict/replay.ts';
import { type Counterexample, rulesOf, type Verdict, violationsOf } from '#contract/verdict/verdict.ts';

/** Judges the solution with these bugs, or replays a counterexample on it. */
export type JudgeBugs = (bugs: readonly Mutant[], again?: { seed: number; replay: Replay }) => Promise<Verdict>;

export interface MendingStep {
  /** The files of the mutants that are still planted. */
  bugs: string[];
  seed: number;
  /** How many stages held, up to the first that did not. */
  held: number;
  /** The lead's rule, or else the verdict's kind. */
  shown: string;
  /** True if undoing a bug that breaks the cause's rule changes the pictured execution. */
  cause?: { rule: string; isTrue: boolean };
}

/** One step per verdict that is no pass. */
export async function mend(judge: JudgeBugs, bugs: readonly Mutant[]): Promise<MendingStep[]> {
  if (bugs.length === 0) return [];
  const verdict = await judge(bugs);
  if (verdict.kind === 'passed' || verdict.kind === 'rejected') return [];
  const lead = leadOf(verdict);
  const rule = (lead?.cause ?? lead)?.invariant;
  const pictured = await picturedOf(judge, bugs, verdict);
  const blamed = await breakerOf(judge, pictured, rule);
  const step: MendingStep = {
    bugs: bugs.map(({ file }) => file),
    seed: verdict.seed,
    held: Math.max(0, ('stages' in verdict && verdict.stages?.findIndex(({ outcome }) => outcome !== 'held')) || 0),
    shown: lead?.invariant ?? verdict.kind,
    ...(lead?.cause && { cause: { rule: lead.cause.invariant, isTrue: blamed !== undefined } }),
  };
  const undone = blamed ?? pictured[0] ?? (await breakerOf(judge, bugs, rule)) ?? bugs[0]!;
  return [step, ...(await mend(judge, without(undone, bugs)))];
}

const without = (bug: Mutant, bugs: readonly Mutant[]): Mutant[] => bugs.filter((other) => other !== bug);

/** The bugs whose undoing changes the execution that the verdict opens with. */
async function picturedOf(judge: JudgeBugs, bugs: readonly Mutant[], verdict: Verdict): Promise<Mutant[]> {
  const invariant = leadOf(verdict)?.invariant;
  const shown = counterexampleOf(verdict, invariant);
  if (!shown) return [];
  const again = { seed: verdict.seed, replay: { seed: shown.seed, schedule: shown.schedule, invariant } };
  const eventsWith = async (planted: readonly Mutant[]) =>
    counterexampleOf(await judge(planted, again), invariant)?.trace.events;
  const before = await eventsWith(bugs);
  const pictured: Mutant[] = [];
  for (const bug of bugs) if (!isDeepStrictEqual(await eventsWith(without(bug, bugs)), before)) pictured.push(bug);
  return pictured;
}

const counterexampleOf = (verdict: Verdict, rule: string | undefined): Counterexample | undefined =>
  verdict.kind === 'crashed'
    ? verdict.counterexample
    : violationsOf(verdict).find(({ invariant }) => invariant === rule)?.counterexample;

/** A bug that breaks the rule by itself. */
async function breakerOf(judge: JudgeBugs, bugs: readonly Mutant[], rule?: string): Promise<Mutant | undefined> {
  const known = bugs.find(({ killedBy }) => killedBy === rule);
  if (known) return known;
  for (const bug of bugs)
    if (rulesOf(await judge([bug]))?.some(({ id, outcome }) => id === rule && outcome === 'broken')) return bug;
  return undefined;
}
