/** Chooses the step at which the viewer opens, unless a link names one. */
import type { Execution } from '#contract/verdict/execution.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { decidingEvent } from '#ui/execution/story/deciding-event.ts';
import { allLines, shortLines, type Story } from './shown-lines.ts';
import { eventOf } from './steps.ts';

/** The deciding event. If the kata offers Take over, the rule must still hold, so it may be a step earlier. */
export function firstStep(story: Story, execution: Execution, steerable: boolean): number {
  // The verdict has shown a passed step's end already.
  if (execution.kind === 'sample' && execution.step) return 0;
  const { trace, violatedAt } = story.shown;
  const deciding = decidingEvent(story.shown);
  if (deciding === undefined) return trace.events.length - 1;
  if (execution.kind !== 'violation' || !steerable) return deciding;
  const tooLate = startOfMove(trace, violatedAt!);
  if (deciding < tooLate) return deciding;
  const steps = shortLines(story, allLines(story, new Set())).map(eventOf);
  return steps.findLast((step) => step < tooLate) ?? Math.max(0, tooLate - 1);
}

/** In a game, one move carries out a call, delivers its answer and lets the handler respond, all in the same instant. */
function startOfMove({ events }: Trace, index: number): number {
  let start = index;
  for (let earlier = index - 1; events[earlier]?.at === events[index]!.at; earlier--) {
    const { kind, node, message } = events[start]!;
    const event = events[earlier]!;
    if (kind === 'local' ? event.node === node : event.sent?.some(({ id }) => id === message?.id)) start = earlier;
  }
  return start;
}
