/** The diagram as a list, for screen readers and for copying. */
import type { Trace } from '#contract/verdict/trace.ts';
import { CauseNumber } from '../story/cause-number.tsx';
import { causeNumber } from '../story/citations.ts';
import { describeEvent, outcomeOf } from '../story/describe.ts';
import { momentOf } from '../story/names.ts';

export function EventList({
  trace,
  causes = [],
  violatedAt,
}: {
  trace: Trace;
  causes?: readonly number[];
  violatedAt?: number;
}) {
  return (
    <ol className="mt-2 text-13">
      {trace.events.map((_, index) => (
        <li key={index} className="flex gap-3 border-t border-line py-1">
          <span className="w-16 flex-none text-right text-ink-3">{momentOf(trace, index)}</span>
          <span className="min-w-0">
            {describeEvent(trace, index)}
            <CauseNumber number={causeNumber(causes, index)} broken={index === violatedAt} />
            <span className="block text-12 text-ink-3">{outcomeOf(trace, index)}</span>
          </span>
        </li>
      ))}
    </ol>
  );
}
