/**
 * Scenario: examines many simulations together, because no single one shows that randomness really decides and reaches
 * every possibility.
 */
import { type Plan, scenario } from '#grader/kit/scenario/scenario.ts';
import type { Log } from '#grader/kit/world/log.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import { randomOf } from '#grader/sim/random.ts';
import { kindWords } from '../../world/kinds.ts';
import { callSimulate, drawLines, type Line, loadFunction } from '../../world/simulated.ts';
import * as rule from '../rules/randomness.ts';
import { type Runs, shared, shown } from '../rules/randomness.ts';
import { drainedEndingIn, emptiedQueueIn } from '../rules/scripted-queues.ts';
import { scriptedReceiverIn } from '../rules/scripted-receiver.ts';
import { type Sample, scriptedTickIn } from '../rules/scripted-tick.ts';
import { sequence } from '../schedules/sequences.ts';

interface Batch {
  ticks: number;
  processes: number;
  runs: number;
  seed: number;
  /** How many zeros each run's random sequence starts with. */
  zeros: number;
}

/** Fifty ticks are enough for several messages each way, and hundreds of such runs take milliseconds. */
const usualTicks = 50;
const usualRuns = 60;

const batch = (processes: number, runs: number, zeros = 0): Batch => ({
  ticks: usualTicks,
  processes,
  runs,
  seed: 97 * processes,
  zeros,
});

const ofBatches = {
  share: 0,
  seeded: () => batch(2, 60),
  play,
  asked: ({ simulate }) => simulate,
  // Nothing to shrink: fewer runs would reach less anyway.
  smaller: () => [],
  asData: (all) => [{ kind: 'simulate-often', ...all }],
  trace({ processes, traces, scripted }) {
    const lines = scripted?.example ?? traces[0] ?? [];
    if (lines.length > 0) return drawLines(processes, lines.slice(0, Math.max(shown, (scripted?.tick ?? 0) + 1)));
    return { nodes: processes, events: [{ at: 0, node: 0, kind: 'start', state: {} }] };
  },
  told: (_, { causes }) => Array.from({ length: Math.max(...causes) + 1 }, (_, event) => event),
} satisfies Partial<Plan<Batch, Runs>>;

export const manyRuns = scenario<Batch, Runs>({
  ...ofBatches,
  id: 'many-runs',
  title: 'Many simulations, looked at together',
  // Enough runs that a simulation with half the equal odds everywhere misses a pair about once in 100,000 solutions.
  directed: [batch(1, 5), batch(2, 60), batch(3, 100), batch(4, 160), batch(5, 240), batch(2, 60, 4)],
  rules: [
    rule.randomnessDecides,
    rule.everyKindOccurs,
    rule.everyPairExchangesMessages,
    rule.anyProcessMayComeNext,
    rule.queuedMessagesArrive,
    rule.everyTickIsRandom,
  ],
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
  rules: [rule.everyTickIsRandom],
});

/** A few long runs show a scripted stretch of about a dozen ticks, or an ending that delivers the queued messages. */
export const longRuns = scenario<Batch, Runs>({
  ...ofBatches,
  id: 'long-runs',
  title: 'A few long simulations, looked at stretch by stretch',
  directed: [2, 3, 4, 5].map((processes) => ({ ...batch(processes, 4), ticks: 400 })),
  rules: [rule.everyTickIsRandom],
});

/** Runs that start like the first. A few are enough, because each is almost certain to differ. */
const branchRuns = 2;

/** A random sequence that starts like another seed's. */
function branch(seed: number, own: number): (call: number) => number {
  const [before, after] = [sequence('seeded', seed), sequence('seeded', own)];
  return (call) => (call < shared ? before : after)(call);
}

const scriptedIn = (sample: Sample): Runs['scripted'] =>
  emptiedQueueIn(sample) ?? scriptedTickIn(sample) ?? scriptedReceiverIn(sample) ?? drainedEndingIn(sample);

/** Whether more runs might show a script. These loose bounds decide only how many runs are played, never a verdict. */
const looksScripted = (sample: Sample): boolean =>
  (emptiedQueueIn(sample, 0.01) ??
    drainedEndingIn(sample, 0.5) ??
    scriptedTickIn(sample, 0.01) ??
    scriptedReceiverIn(sample, 0.1)) !== null;

/** Long runs are costly, so most simulations get only their batch's few. One that looks scripted gets up to this many. */
const longRunsMax = 36;

function play({ ticks, processes, runs, seed, zeros }: Batch, subject: Subject, log: Log): Runs {
  const simulate = loadFunction(subject, 'simulate');
  const seeds = randomOf(seed);
  const first = seeds.uint32();
  let unreadable = false;
  /** Stops at a trace that cannot be read. */
  const played = (count: number, ticks: number, draws = () => sequence('seeded', seeds.uint32())) => {
    const traces: (readonly Line[])[] = [];
    while (traces.length < count && !unreadable) {
      const fraction = draws();
      const { lines, malformed, length } = callSimulate(subject, simulate, {
        processes,
        ticks,
        fraction: (call) => (call < zeros ? 0 : fraction(call)),
      });
      unreadable = malformed !== null || length !== ticks;
      if (unreadable) break;
      for (const { kind, process } of lines) log.event(kindWords[kind], process);
      traces.push(lines);
    }
    return traces;
  };

  const traces = [...played(1, ticks, () => sequence('seeded', first)), ...played(runs - 1, ticks)];
  // Only `randomness-decides` reads the branches, and it judges only runs of the usual length.
  const branches = ticks === usualTicks ? played(branchRuns, ticks, () => branch(first, seeds.uint32())) : [];
  let usual = ticks === usualTicks ? traces : undefined;
  const sample: Sample = { processes, runs: traces, usualRuns: () => (usual ??= played(usualRuns, usualTicks)) };
  const scriptedInLongRuns = (): Runs['scripted'] => {
    if (unreadable || !looksScripted(sample)) return null;
    const found = scriptedIn(sample);
    if (found || traces.length >= longRunsMax) return found;
    traces.push(...played(2 * traces.length, ticks));
    return scriptedInLongRuns();
  };
  // Leading zeros script the first ticks themselves.
  const scripted = zeros > 0 ? null : ticks > usualTicks ? scriptedInLongRuns() : scriptedIn(sample);
  if (unreadable) return { simulate, ticks, processes, traces: [], branches, scripted: null };
  log.reached('Simulations run', traces.length);
  return { simulate, ticks, processes, traces, branches, scripted };
}
