/** What every rule's finding gets before a learner reads it: its date, distinct times and the request at fault. */
import { finding, type Finding } from '#grader/check/finding.ts';
import type { History } from '../world/history.ts';
import { because, clock, exactClock } from '../world/phrases.ts';
import type { Call, Run } from '../world/runs.ts';
import type { PaymentRule } from './rules/order.ts';

export const finished = (rule: PaymentRule): PaymentRule => ({
  ...rule,
  check(history) {
    const found = rule.check(history);
    return found && { ...withDistinctTimes(withItsDate(found, history), history), atFault: laneOf(found) };
  },
});

/** Shrinking keeps a schedule's own date only if the failure needs it, so the learner should hear of it. */
function withItsDate(found: Finding, { schedule: { startMs } }: History): Finding {
  if (startMs === undefined) return found;
  // oxlint-disable-next-line no-restricted-globals -- This formats the schedule's time, and reads no clock.
  const date = new Date(startMs).toISOString().slice(0, 10);
  return because(found, finding`The first request arrived on ${date}. Check whether your keys depend on the date.`);
}

/** Rounding would hide the order of a race, so this rewords the times that read alike. */
function withDistinctTimes(found: Finding, history: History): Finding {
  const cited: number[] = [];
  let message = '';
  for (const [index, event] of found.causes.entries()) {
    const words = found.message.slice(found.cited[index - 1] ?? 0, found.cited[index]);
    const rounded = `at ${clock(history.happenings[event]!.at)}`;
    message += words.endsWith(rounded) ? words.slice(0, -rounded.length) + timeText(found, index, history) : words;
    cited.push(message.length);
  }
  return { ...found, message: message + found.message.slice(found.cited.at(-1) ?? 0), cited };
}

/** When the finding's citation with this index happened. */
function timeText({ causes }: Finding, index: number, { happenings }: History): string {
  const event = causes[index]!;
  const previous = causes[index - 1] ?? event;
  const { at } = happenings[event]!;
  // A schedule can order several events within one millisecond.
  if (previous !== event && happenings[previous]!.at === at && exactClock(at) !== clock(at))
    return previous < event ? 'just after that' : 'just before that';
  const times = causes.map((other) => happenings[other]!.at);
  return `at ${times.some((other) => other !== at && clock(other) === clock(at)) ? exactClock(at) : clock(at)}`;
}

/** A call takes effect on the store's lane or the processor's, but neither is ever at fault. */
function laneOf({ by }: Finding): number | undefined {
  const blamed = by as Call | Run | undefined;
  return blamed && ('request' in blamed ? blamed.request : blamed.index);
}
