/**
 * Scenario: examines many simulations together, because no single one shows that randomness really decides and reaches
 * every possibility.
 */
import type { Rule } from '#grader/kit/scenario/rule.ts';
import { type Plan, scenario } from '#grader/kit/scenario/scenario.ts';
import { drawLines } from '../../world/simulated.ts';
import * as rule from '../rules/randomness.ts';
import { type Runs, shown } from '../rules/randomness.ts';
import { ofSimulate } from '../rules/simulate.ts';
import { type Batch, playBatch, usualTicks } from './play-batch.ts';
import { drawSimulated, eventRules } from './simulated-runs.ts';

const batch = (processes: number, runs: number, zeros = 0): Batch => ({
  ticks: usualTicks,
  processes,
  runs,
  seed: 97 * processes,
  zeros,
});

/** A spoilt run leaves nothing to count, and no other scenario need meet it, so the batch reports it. */
const spoiltRules = eventRules.map((ofRun): Rule<Runs> => ({
  ...ofRun,
  reached: ({ spoilt }) => spoilt !== null && (ofRun.reached?.(spoilt) ?? true),
  check: ({ spoilt }) => spoilt && ofRun.check(spoilt),
}));

const batchRules = (...own: Rule<Runs>[]): Rule<Runs>[] => [...spoiltRules, ...own.map(ofSimulate)];

const ofBatches = {
  share: 0,
  seeded: () => batch(2, 60),
  play: playBatch,
  // Nothing to shrink: fewer runs would reach less anyway.
  smaller: () => [],
  asData: (all) => [{ kind: 'simulate-often', ...all }],
  trace({ processes, spoilt, traces, scripted }) {
    if (spoilt) return drawSimulated(spoilt);
    const lines = scripted?.example ?? traces[0] ?? [];
    if (lines.length > 0) return drawLines(processes, lines.slice(0, Math.max(shown, (scripted?.tick ?? 0) + 1)));
    return { nodes: processes, events: [{ at: 0, node: 0, kind: 'start', state: {} }] };
  },
  // A spoilt run is told whole, so that a verdict prefers another scenario's, which it can shrink.
  told: ({ spoilt }, { causes }) =>
    Array.from({ length: Math.max(Math.max(...causes) + 1, spoilt?.trace.lines.length ?? 0) }, (_, event) => event),
} satisfies Partial<Plan<Batch, Runs>>;

export const manyRuns = scenario<Batch, Runs>({
  ...ofBatches,
  id: 'many-runs',
  title: 'Many simulations, looked at together',
  // Enough runs that a simulation with half the equal odds everywhere misses a pair about once in 100,000 solutions.
  directed: [batch(1, 5), batch(2, 60), batch(3, 100), batch(4, 160), batch(5, 240), batch(2, 60, 4)],
  rules: batchRules(
    rule.randomnessDecides,
    rule.everyKindOccurs,
    rule.everyPairExchangesMessages,
    rule.anyProcessMayComeNext,
    rule.queuedMessagesArrive,
    rule.everyTickIsRandom,
  ),
});

/** It takes hundreds of runs to see what a process does at one tick when it has a queued message. */
export const shortRuns = scenario<Batch, Runs>({
  ...ofBatches,
  id: 'short-runs',
  title: 'Many short simulations, looked at tick by tick',
  directed: [
    { ...batch(2, 500), ticks: 16 },
    { ...batch(3, 120), ticks: 3 },
  ],
  rules: batchRules(rule.everyTickIsRandom),
});

/** A few long runs show a scripted stretch of about a dozen ticks, or an ending that delivers the queued messages. */
export const longRuns = scenario<Batch, Runs>({
  ...ofBatches,
  id: 'long-runs',
  title: 'A few long simulations, looked at stretch by stretch',
  directed: [2, 3, 4, 5].map((processes) => ({ ...batch(processes, 4), ticks: 400 })),
  rules: batchRules(rule.everyTickIsRandom),
});
