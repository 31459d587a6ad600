/**
 * Which stages earn their share of the points, in a kata whose stages have quotas.
 *
 * A deep search finds a subtle bug under the mildest faults, so the stages that hold say little about a program's merit.
 * A stage that did not hold therefore still earns its share if the program meets its quotas. The stages stay cumulative,
 * and the last one before the goals must hold. These executions change no outcome, count or trace hash.
 */
import type { SessionStage } from '#contract/judge/judge-session.ts';
import { isGoal } from '#contract/verdict/stages.ts';
import type { RuleResult } from '#contract/verdict/verdict.ts';
import type { Steps } from '../check/steps.ts';
import { type Random, randomOf } from '../sim/random.ts';
import { playOnce, unlessSuiteFails } from './scenario/playing.ts';
import { goalRules, type Quota, type Stage } from './stages.ts';
import type { Played } from './world/inspecting.ts';
import { tallyLog } from './world/log.ts';

/** What the search found. */
interface Outcomes {
  rules: readonly RuleResult[];
  stages?: SessionStage[];
}

interface Judging extends Played {
  stages: readonly Stage[];
  /** Of events, for all quotas together. */
  ceiling: number;
  seed: number;
}

/**
 * Says of each stage with quotas whether it earns its share, given that the first `earned` do. A stage that held always
 * does, because it has met a harder test.
 */
export function withEarnings<Tally extends Outcomes>(stages: readonly Stage[], tally: Tally, earned = 0): Tally {
  const results = tally.stages;
  if (!results || !stages.some(({ quotas }) => quotas)) return tally;
  const marked = results.map((stage, index): SessionStage => ({
    ...stage,
    earns: stage.earns === true || stage.outcome === 'held' || index < earned,
  }));
  return { ...tally, stages: marked };
}

/** Plays the quotas of the stages that did not hold, in order. `onEarned` hears how many have earned so far. */
export function* countEarnedStages(
  { program, subject, stages, ceiling, seed }: Judging,
  tally: Outcomes,
  onEarned: (earned: number) => Steps<void>,
): Steps<number> {
  const goals = goalRules(stages);
  const required = tally.rules.filter(({ id, bonus }) => !bonus && !goals.has(id));
  const log = tallyLog(subject.meter);

  /** Stops as soon as the answer is certain. An execution that the kata's own suite cannot judge has not held. */
  function* meets({ plays, count, heldMin, isIdle }: Quota, random: Random): Steps<boolean> {
    let held = 0;
    let failed = 0;
    for (const play of plays) {
      if (held === heldMin || failed > count - heldMin) break;
      // A program with more events than the ceiling could not pass either.
      if (log.events > ceiling) return false;
      const outcome = yield* unlessSuiteFails(playOnce({ program, subject }, play, random.uint32(), log));
      if (outcome?.kind !== 'played' || required.some(({ id }) => outcome.findings.has(id))) failed += 1;
      else if (!isIdle?.(outcome.observed)) held += 1;
    }
    return held > 0 && held * count >= heldMin * (held + failed);
  }

  const results = (tally.stages ?? []).filter(({ id }) => !isGoal(id));
  // A pass on very few schedules leaves stages unreached, and further executions could only spoil it.
  if (!results.some(({ outcome }) => outcome === 'broken')) return 0;
  let earned = 0;
  for (const { outcome } of results.slice(0, -1)) {
    const { quotas } = stages[earned]!;
    if (!quotas || outcome === 'not-started') break;
    if (outcome !== 'held') {
      // Each stage has its own stream, so its executions do not depend on which of the earlier stages held.
      const random = randomOf(~seed >>> 0).split(earned);
      for (const quota of quotas(random)) if (!(yield* meets(quota, random))) return earned;
      yield* onEarned(earned + 1);
    }
    earned += 1;
  }
  return earned;
}
