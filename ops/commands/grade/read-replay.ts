/** Picks the counterexample to replay from a saved verdict, or from an execution that the site exported. */
import { z } from 'zod';
import { printable } from '#contract/text/sanitise.ts';
import { type Replay, replaySchema } from '#contract/verdict/replay.ts';
import { type Verdict, verdictSchema, violationsOf } from '#contract/verdict/verdict.ts';
import { UsageError } from './exit-code.ts';

export interface Saved {
  kata: string;
  /** Set if the verdict covered only this part of the kata. */
  part?: string;
  suite: string;
  /** The verdict's seed, which an exported execution lacks. */
  seed?: number;
  /** Worst first. */
  replays: Replay[];
}

const replaysOf = (verdict: Verdict): object[] => [
  ...(verdict.kind === 'crashed' && verdict.counterexample ? [verdict.counterexample] : []),
  ...violationsOf(verdict).map(({ invariant, counterexample }) => ({ ...counterexample, invariant })),
];

const savedOf = ({ kata, part, suite }: Pick<Saved, 'kata' | 'part' | 'suite'>, candidates: object[]): Saved => ({
  kata,
  ...(part !== undefined && { part }),
  suite,
  replays: candidates.flatMap((candidate) => replaySchema.safeParse(candidate).data ?? []),
});

/** docs/reference/formats.md describes an execution's file. That of a passing sample has no schedule. */
const savedSchema = z.union([
  verdictSchema.transform((verdict): Saved => ({ ...savedOf(verdict, replaysOf(verdict)), seed: verdict.seed })),
  z
    .looseObject({
      format: z.literal('quorum-dojo-execution'),
      version: z.literal(1),
      kata: z.string(),
      part: z.string().optional(),
      suite: z.string(),
    })
    .transform((execution) => savedOf(execution, [execution])),
]);

/** What npm appends to a failing verdict, if `--json` stood before `--`. */
const npmsError = /^\{\s*"error": \{[^]*/m;

/** Skips a byte order mark, and the lines that npm prints without `--silent`. */
export function parseSaved(saved: string, file: string): Saved {
  const text = saved.replace(npmsError, '');
  const json = text.slice(text.search(/^\s*\{/m), text.lastIndexOf('}') + 1).trim();
  try {
    return savedSchema.parse(JSON.parse(json));
  } catch {
    throw new UsageError(`${file} is neither a verdict nor an execution. Save a verdict with --json > verdict.json.`);
  }
}

/** The counterexample of `rule`, or else the first. */
export function chooseReplay({ replays }: Saved, file: string, rule?: string): Replay {
  const chosen = replays.find(({ invariant }) => rule === undefined || invariant === rule);
  if (chosen) return chosen;
  if (rule === undefined) throw new UsageError(`${file} has no counterexample to replay.`);
  const rules = replays.flatMap(({ invariant }) => invariant ?? []).map((id) => printable(id, 80));
  const others = rules.length > 0 ? ` Choose one of: ${rules.join(', ')}.` : '';
  throw new UsageError(`${file} has no counterexample for the rule ${JSON.stringify(rule)}.${others}`);
}
