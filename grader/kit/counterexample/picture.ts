/** The part of an execution that a verdict shows, with the citations of its sentences renumbered to suit. */
import { isNodeFault } from '#contract/verdict/faults.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { Cause, Counterexample } from '#contract/verdict/verdict.ts';
import type { Finding } from '#grader/check/finding.ts';
import type { BrokenRule, Outcome } from '../scenario/scenario.ts';
import { partOf } from '../world/with-events.ts';
import { withinBounds } from './within-bounds.ts';

/** A whole execution that broke a rule. */
export interface Seen {
  finding: Finding;
  cause?: BrokenRule | null;
  trace: Trace;
  /** The events to show. Null means all. */
  told: readonly number[] | null;
}

/** Looks for the breach's cause, whose events are then shown too. Undefined if the execution kept the rule. */
export function seenIn(outcome: Outcome, rule: string): Seen | undefined {
  const finding = outcome.kind === 'played' ? outcome.findings.get(rule) : undefined;
  if (outcome.kind !== 'played' || finding === undefined) return undefined;
  const cause = outcome.causeOf(rule);
  const own = outcome.told(finding);
  const ofCause = cause ? [...(outcome.told(cause.finding) ?? []), ...cause.finding.causes] : [];
  const told = own && [...new Set([...own, ...ofCause])].toSorted((a, b) => a - b);
  return { finding, cause, trace: outcome.trace(), told };
}

/** What a session keeps of a `Seen`. A whole trace may have 200,000 events, of which a verdict shows about 1,000. */
export interface Pictured extends Pick<Seen, 'finding' | 'cause'> {
  shown: ReturnType<typeof pictureOf>;
  /** The length of the whole trace. */
  events: number;
}

export function pictured(seen: Seen): Pictured {
  const { trace, told: _, ...breach } = seen;
  return { ...breach, shown: pictureOf(seen), events: trace.events.length };
}

/** Keeps the events that are told. If there are too many to show, keeps only those that led to the violation. */
export function pictureOf({ finding, cause, trace, told }: Seen): {
  picture: Omit<Counterexample, 'seed' | 'schedule' | 'shrunkFrom'>;
  cause: Cause | undefined;
} {
  const cited = [...(cause?.finding.causes ?? []), ...finding.causes];
  const all = told ?? trace.events.map((_, event) => event);
  // A scene is not shrunk, so its faults may lie long before the violation.
  const faults = trace.scene ? all.filter((event) => isNodeFault(trace.events[event]!.kind)) : [];
  const { kept, missed } = withinBounds(trace.events, all, cited, faults);
  const at = new Map(kept.map((event, index) => [event, index]));
  const citationsOf = (sentence: Finding) => ({
    causes: sentence.causes.map((event) => at.get(event) ?? 0),
    cited: sentence.cited,
  });
  const own = citationsOf(finding);
  const atFault = cause?.finding.atFault ?? finding.atFault;
  const picture = {
    // A sentence may name them in another order; the rule is broken once all of them have happened.
    violatedAt: Math.max(0, ...own.causes),
    ...own,
    ...(atFault !== undefined && { atFault }),
    trace: partOf(trace, kept, missed),
  };
  if (!cause) return { picture, cause: undefined };
  const { headline, message } = cause.finding;
  const { rule: invariant, mistake } = cause;
  return {
    picture,
    cause: { invariant, headline, message, ...(mistake && { mistake }), ...citationsOf(cause.finding) },
  };
}
