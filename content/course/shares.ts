/** Partial credit: an equal share for each stage, and one more for all else that a kata asks for. Pure. */
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { earnsShare, isGoal } from '#contract/verdict/stages.ts';
import { findKata } from '../catalogue.ts';
import type { Kata } from '../kata-definition/kata.ts';
import type { Progress } from '../standing/demands.ts';
import { countsInTime } from '../standing/evidence.ts';
import type { AttemptItem, SubmissionItem, WorkItem } from '../standing/work.ts';

/** A learner's progress towards what a kata asks for. */
export interface Parts {
  /** The kata's requirement, or one pass if it has none. */
  work: Progress;
  /** Null if the kata asks for none. */
  sentence: Progress | null;
}

export interface Shares {
  /** `held` of the kata's `stages` earn a share each. */
  held: number;
  stages: number;
  /** The share for required writing and repeated passes. Null if the kata asks for neither. */
  rest: 'earned' | 'open' | null;
  /** The id of the submission that earned them. Null if none did. */
  submission: string | null;
  /** Present if accepting the sentence would earn one more share. */
  awaitsReview?: true;
}

export const sharesFraction = ({ held, stages, rest }: Shares): number =>
  (held + Number(rest === 'earned')) / (stages + Number(rest !== null));

/**
 * For a verdict that did not pass, and so cannot have every stage's share. Stages count by id: an older verdict that
 * lacks today's first stage earns none until `regrade` supplies them. An own kata keeps its stages once learners have
 * begun, so its verdicts list today's. Goals come last, and count one by one once all other stages do.
 */
export function earnedStages(
  kata: string,
  results: readonly { id: string; outcome: string; earns?: boolean | undefined }[],
): number {
  const stages = isOwnKata(kata) ? results.map(({ id }) => id) : (findKata(kata)?.stages ?? []);
  const earns = (id: string): boolean => results.some((result) => result.id === id && earnsShare(result));
  const gap = stages.findIndex((id) => !isGoal(id) && !earns(id));
  return gap === -1 ? Math.min(stages.filter(earns).length, Math.max(0, stages.length - 1)) : gap;
}

/**
 * Those of the best whole submission within a time limit, or of the earliest among equals. Giving its attempt up takes
 * nothing back. Null for a kata without stages.
 */
export function earnedShares(work: readonly WorkItem[], kata: Kata, parts: Parts): Shares | null {
  const stages = kata.stages?.length ?? 0;
  if (stages === 0) return null;
  const submissions = work
    .filter((item) => item.kind === 'submission')
    .filter((item) => item.kata === kata.slug && item.part === null && isWithinLimit(item))
    .toSorted((one, other) => one.at.getTime() - other.at.getTime());
  let best: Shares = { held: 0, stages, rest: writtenWorkShare(parts, null), submission: null };
  for (const { id, outcome, attempt, held = 0 } of submissions) {
    const rest = writtenWorkShare(parts, attempt);
    const shares = { held: outcome === 'passed' ? stages : held, stages, rest, submission: id };
    // More stages break a tie, so no failure beats a pass.
    const gain = sharesFraction(shares) - sharesFraction(best) || shares.held - best.held;
    if (shares.held > 0 && gain > 0) best = shares;
  }
  if (parts.sentence?.status !== 'in-review') return best;
  const ifAccepted = earnedShares(work, kata, { ...parts, sentence: { ...parts.sentence, status: 'met' } })!;
  return sharesFraction(ifAccepted) > sharesFraction(best) ? { ...best, awaitsReview: true } : best;
}

export const isWithinLimit = ({ attempt, at }: SubmissionItem): boolean =>
  attempt.mode !== 'practice' && countsInTime(attempt, at);

/** An argument is about its own attempt's code, so it counts only beside that. */
function writtenWorkShare({ work, sentence }: Parts, attempt: AttemptItem | null): Shares['rest'] {
  if (sentence && sentence.status !== 'met') return 'open';
  if (!work.isRestMet) return sentence && 'earned';
  return work.isRestMet(attempt) ? 'earned' : 'open';
}
