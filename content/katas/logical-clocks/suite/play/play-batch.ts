/** Plays a batch of simulations. An accusation needs all its runs, but most programs are cleared by the first quarter. */
import type { Log } from '#grader/kit/world/log.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import { randomOf } from '#grader/sim/random.ts';
import { kindWords } from '../../world/kinds.ts';
import { callSimulate, type Line, loadFunction } from '../../world/simulated.ts';
import { booksOf } from '../books/clocked.ts';
import { keepsRulesEasily, type Runs, shared } from '../rules/randomness.ts';
import { drainedEndingIn, emptiedQueueIn } from '../rules/scripted-queues.ts';
import { scriptedReceiverIn } from '../rules/scripted-receiver.ts';
import { badLuckMax, type Sample, scriptedTickIn } from '../rules/scripted-tick.ts';
import type { Simulated } from '../rules/simulate.ts';
import { sequence } from '../schedules/sequences.ts';
import { eventRules } from './simulated-runs.ts';

export interface Batch {
  ticks: number;
  processes: number;
  runs: number;
  seed: number;
  /** How many zeros each run's random sequence starts with. */
  zeros: number;
}

/** Fifty ticks are enough for several messages each way. */
export const usualTicks = 50;
const usualRuns = 60;

/** Runs that start like the first. A few are enough, because each is almost certain to differ. */
const branchRuns = 2;

/** A random sequence that starts like another seed's. */
function branch(seed: number, own: number): (call: number) => number {
  const before = sequence('seeded', seed);
  const after = sequence('seeded', own);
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

/** The shares of a batch after which it may end. */
const checkpoints = [1 / 4, 1 / 2];

/**
 * Whether this share of a batch has gathered evidence of a script at half the pace that an accusation needs. A choice
 * that was made once stays made, so the other runs could add only to that evidence.
 */
function headsForAScript(sample: Sample, share: number): boolean {
  const luckMax = badLuckMax ** (share / 2);
  const found =
    emptiedQueueIn(sample, luckMax) ??
    drainedEndingIn(sample, 1) ??
    scriptedTickIn(sample, luckMax) ??
    scriptedReceiverIn(sample, luckMax);
  return found !== null;
}

export function playBatch({ ticks, processes, runs, seed, zeros }: Batch, subject: Subject, log: Log): Runs {
  const simulate = loadFunction(subject, 'simulate');
  const seeds = randomOf(seed);
  const runSeeds = Array.from({ length: runs }, () => seeds.uint32());
  const firstSeed = runSeeds[0]!;
  let spoilt = null as Simulated | null;
  /** Stops at a spoilt run. */
  const played = (count: number, ticks: number, draws = () => sequence('seeded', seeds.uint32())) => {
    const traces: (readonly Line[])[] = [];
    while (traces.length < count && !spoilt) {
      const fraction = draws();
      const trace = callSimulate(subject, simulate, {
        processes,
        ticks,
        fraction: (call) => (call < zeros ? 0 : fraction(call)),
      });
      const { lines, malformed, length } = trace;
      // Checking every event is costly, but no other scenario has a long run for each number of processes.
      if (malformed !== null || length !== ticks || (ticks > usualTicks && traces.length === 0)) {
        const books = malformed === null ? booksOf(processes, lines) : null;
        const run = { simulate, processes, ticks, trace, difference: null, books };
        if (eventRules.some((rule) => rule.check(run))) spoilt = run;
      }
      if (spoilt) break;
      for (const { kind, process } of lines) log.event(kindWords[kind], process);
      traces.push(lines);
    }
    return traces;
  };

  const traces: (readonly Line[])[] = [];
  const playUpTo = (count: number): void =>
    void traces.push(...played(count - traces.length, ticks, () => sequence('seeded', runSeeds.shift()!)));
  playUpTo(1);
  // The rules besides `every-tick-is-random` judge only runs of the usual length.
  const isUsual = ticks === usualTicks;
  const branches = isUsual ? played(branchRuns, ticks, () => branch(firstSeed, seeds.uint32())) : [];
  const observed: Runs = { simulate, ticks, processes, traces, branches, spoilt: null, scripted: null };
  let usual = isUsual ? traces : undefined;
  const sample: Sample = { processes, runs: traces, usualRuns: () => (usual ??= played(usualRuns, usualTicks)) };

  function scriptedInManyRuns(): Runs['scripted'] {
    // Leading zeros script the first ticks themselves.
    const seeksScripts = zeros === 0;
    for (const share of checkpoints) {
      playUpTo(Math.ceil(share * runs));
      const isInDoubt = (isUsual && !keepsRulesEasily(observed)) || (seeksScripts && headsForAScript(sample, share));
      if (!isInDoubt) return null;
    }
    playUpTo(runs);
    return seeksScripts ? scriptedIn(sample) : null;
  }

  function scriptedInLongRuns(): Runs['scripted'] {
    playUpTo(runs);
    while (!spoilt && looksScripted(sample)) {
      const found = scriptedIn(sample);
      if (found || traces.length >= longRunsMax) return found;
      traces.push(...played(2 * traces.length, ticks));
    }
    return null;
  }

  const scripted = ticks > usualTicks ? scriptedInLongRuns() : scriptedInManyRuns();
  if (spoilt) return { ...observed, spoilt, traces: [] };
  log.reached('Simulations run', traces.length);
  return { ...observed, scripted };
}
