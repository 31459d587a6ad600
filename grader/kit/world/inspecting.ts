/** Plays an execution that a learner will see once more, for its variables and lines. */
import type { Program } from '#contract/judge/judge-session.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { Steps } from '#grader/check/steps.ts';
import { type GlimpsedEvent, Inspector } from '#grader/sim/inspector.ts';
import type { Subject } from './subject.ts';
import { type Extent, extents, withVariables } from './variables.ts';

export interface Played {
  program: Program;
  subject: Subject;
}

/** Takes the steps while the judge listens, and while an inspector looks at the last events of `shown`. */
export function* inspecting<T>(
  played: Played,
  shown: Pick<Trace, 'events'>,
  { eventsMax }: Extent,
  steps: Steps<T>,
): Steps<T> {
  const { program, subject } = played;
  subject.inspector = new Inspector(program, shown.events.slice(-eventsMax));
  program.listen(true);
  const result = yield* steps;
  program.listen(false);
  subject.inspector = null;
  return result;
}

/** Whether an observed execution had the same events as `trace`, apart from what only the observation records. */
export const isRepeatedBy = (trace: Trace, closer: Trace): boolean =>
  JSON.stringify(closer.events.map(plain)) === JSON.stringify(trace.events);

const plain = ({ timers: _, console: __, glimpse: ___, ...event }: GlimpsedEvent): TraceEvent => event;

export const glimpsesIn = ({ events }: Trace) => events.map(({ glimpse }: GlimpsedEvent) => glimpse);

/**
 * Adds variables and lines to the trace of a run or a sample. `again` must play it again, and return null if that goes
 * wrong. The first execution alone decides what is shown, so the second can change nothing else.
 */
export function* inspected(
  played: Played,
  trace: Trace,
  again: Steps<Trace | null>,
  extent: Extent = extents.full,
): Steps<Trace> {
  if (!played.program.fieldsOf) return trace;
  const closer = yield* inspecting(played, trace, extent, again);
  if (!closer || !isRepeatedBy(trace, closer)) return trace;
  return withVariables(trace, glimpsesIn(closer), played.program, extent);
}
