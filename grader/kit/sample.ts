/**
 * The execution that a pass shows. It is played after the exploration, so it changes neither the verdict nor its trace
 * hash.
 */
import type { Steps } from '../check/steps.ts';
import type { Program } from '#contract/judge/judge-session.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { tallyLog } from './world/log.ts';
import { playOnce } from './scenario/playing.ts';
import type { Scenario } from './scenario/scenario.ts';
import type { Subject } from './world/subject.ts';

interface Sampling {
  scenarios: readonly Scenario[];
  program: Program;
  subject: Subject;
  seed: number;
}

/** The first typical schedule that keeps every rule and that its scenario wants to show; null if there is none. */
export function* typicalSample(sampling: Sampling): Steps<Trace | null> {
  for (const [index, play] of sampling.scenarios.flatMap(({ typical }) => typical).entries()) {
    // Each gets its own seed, or code that draws from Math.random would do the same in all of them.
    const outcome = yield* playOnce(sampling, play, (sampling.seed + index) >>> 0, tallyLog());
    const sample = outcome.kind === 'played' && outcome.findings.size === 0 ? outcome.sample() : null;
    if (sample) return sample;
  }
  return null;
}
