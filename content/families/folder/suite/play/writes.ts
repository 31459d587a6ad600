/** A sentence that names a value also cites the request that brought it, because a reader looks for that first. */
import { inMilliseconds } from '#content/words/time.ts';
import { Citation, type Finding, finding } from '#grader/check/finding.ts';
import { gapBeside, unmarked } from './authors-words.ts';
import { shownJson } from './clipped.ts';
import type { Turn } from './context.ts';
import type { Execution } from './execution.ts';

const writesMax = 4;

/** Follows only strings that exactly one request had as an argument. Another sentence has already `cited` some events. */
export function withWrites(
  { execution, turns }: { execution: Execution; turns: readonly Turn[] },
  found: Finding,
  cited: readonly number[] = [],
): Finding {
  const last = Math.max(...found.causes);
  const requests = execution.clients.entries.filter(
    ({ witnessed, event }) => witnessed.kind === 'request' && event < last,
  );
  const uses = Map.groupBy(
    requests.flatMap((entry) => entry.request!.decision.given.map((value) => ({ value, entry }))),
    ({ value }) => value,
  );
  const isNamed = (value: unknown): boolean =>
    typeof value === 'string' &&
    uses.get(value)!.length === 1 &&
    [JSON.stringify(value), `“${value}”`].some((quoted) => found.message.includes(quoted));
  const writes = requests
    .filter(
      ({ event, request }) => request!.decision.given.some(isNamed) && ![...found.causes, ...cited].includes(event),
    )
    .slice(-writesMax);
  const whole = writes.reduceRight((rest, { witnessed, event, request }) => {
    const { operation, given } = request!.decision;
    const call = unmarked(`${operation.name}(${given.map(shownJson).join(', ')})`);
    const at = new Citation(event, `at ${inMilliseconds(turns[event]!.at)}`);
    return finding`Node ${witnessed.node} got ${call} ${at}.${gapBeside(rest.message)}${rest}`;
  }, found);
  return { ...found, ...whole };
}
