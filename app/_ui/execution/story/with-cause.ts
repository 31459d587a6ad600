/** A violation and its cause share one picture, and one series of numbers. */
import type { Trace } from '#contract/verdict/trace.ts';
import type { Cause } from '#contract/verdict/verdict.ts';

/** Like the kata, the count travels with the trace, because only the kata's words and the sentences need it. */
type SharedTrace = Trace & { ownCauses?: number };

interface Pictured {
  trace: SharedTrace;
  causes: readonly number[];
}

/** Numbers the cause's events too, after the violation's own. */
export function withCause<Holder extends Pictured>(holder: Holder, cause: Cause | undefined): Holder {
  if (!cause) return holder;
  const { trace, causes } = holder;
  return { ...holder, causes: [...causes, ...cause.causes], trace: { ...trace, ownCauses: causes.length } };
}

/** Of the numbered events, those that the violation's own sentence cites. */
export const ownCauses = ({ trace, causes }: Pictured): readonly number[] => causes.slice(0, trace.ownCauses);
