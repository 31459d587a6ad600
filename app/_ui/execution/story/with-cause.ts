/** A violation and its cause share one picture, and one series of numbers. */
import type { Trace } from '#contract/verdict/trace.ts';
import type { Cause } from '#contract/verdict/verdict.ts';

/** Like the kata, the count and the cause's line travel with the trace, because few functions need them. */
type SharedTrace = Trace & { ownCauses?: number; causeLine?: number };

interface Pictured {
  trace: SharedTrace;
  causes: readonly number[];
}

/** Numbers the cause's events too, after the violation's own. */
export function withCause<Holder extends Pictured>(holder: Holder, cause: Cause | undefined): Holder {
  if (!cause) return holder;
  const { trace, causes } = holder;
  return {
    ...holder,
    causes: [...causes, ...cause.causes],
    trace: { ...trace, ownCauses: causes.length, causeLine: cause.line },
  };
}

/** Of the numbered events, those that the violation's own sentence cites. */
export const ownCauses = ({ trace, causes }: Pictured): readonly number[] => causes.slice(0, trace.ownCauses);

/** The events that the cause cites, the latest first, except that those in which its line acted precede the others. */
export function causeEvents({ trace, causes }: Pictured): number[] {
  const latestFirst = causes.slice(trace.ownCauses ?? causes.length).toSorted((one, other) => other - one);
  const acted = latestFirst.filter((index) => trace.events[index]?.lines?.some(({ line }) => line === trace.causeLine));
  return [...new Set([...acted, ...latestFirst])];
}
