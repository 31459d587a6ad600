/** The execution that a pass shows. It is played after the exploration, so it changes neither verdict nor trace hash. */
import type { Replay } from '#contract/verdict/replay.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { Steps } from '../check/steps.ts';
import { endOf } from './counterexample/counterexample.ts';
import { playOnce } from './scenario/playing.ts';
import type { Outcome, Scenario } from './scenario/scenario.ts';
import type { Scheduled } from './scenario/schedules.ts';
import { inspected, type Played } from './world/inspecting.ts';
import { tallyLog } from './world/log.ts';

interface Sampling extends Played {
  scenarios: readonly Scenario[];
  seed: number;
  replay?: Replay;
}

/** The first schedule that a session played without a crash. */
export interface First extends Scheduled {
  /** The part that a pass shows of it. */
  trace: Trace;
}

type Show = (outcome: Extract<Outcome, { kind: 'played' }>) => Trace | null;

/** For a result that shows no sample. */
export const noSample: Trace = { nodes: 1, events: [] };

const sampleEventsMax = 2_000;

/** Shortens a long sample, or a right program with a fast ticker would exceed the limit on output. */
const fitting = (sample: Trace): Trace => (sample.events.length > sampleEventsMax ? endOf(sample) : sample);

/** The first typical schedule that keeps every rule and that its scenario wants to show, or else the first of all. */
export function* sampleOf(sampling: Sampling, first: First | undefined): Steps<Trace> {
  const typical: Show = (outcome) => {
    const sample = outcome.findings.size === 0 ? outcome.sample() : null;
    return sample && fitting(sample);
  };
  for (const [index, play] of sampling.scenarios.flatMap((scenario) => scenario.typical).entries()) {
    // Each gets its own seed, or code that draws from Math.random would do the same in all of them.
    const scheduled = { play, seed: (sampling.seed + index) >>> 0 };
    const sample = yield* shown(sampling, scheduled, typical);
    if (sample) return yield* inspected(sampling, sample, shown(sampling, scheduled, typical));
  }
  return yield* firstShown(sampling, first);
}

/** The part to show of a session's first execution. */
export const firstPart = ({ replay }: Sampling, whole: Trace): Trace => (replay ? endOf(whole) : fitting(whole));

export function* firstShown(sampling: Sampling, first: First | undefined): Steps<Trace> {
  if (!first) return noSample;
  const again = shown(sampling, first, (outcome) => firstPart(sampling, outcome.trace()));
  return yield* inspected(sampling, first.trace, again);
}

function* shown(played: Played, { play, seed }: Scheduled, show: Show): Steps<Trace | null> {
  const outcome = yield* playOnce(played, play, seed, tallyLog(played.subject.meter));
  return outcome.kind === 'played' ? show(outcome) : null;
}
