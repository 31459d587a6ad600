/** Chooses the event from which Play from here begins. */
import type { Trace } from '#contract/verdict/trace.ts';
import type { Counterexample } from '#contract/verdict/verdict.ts';

/** The viewer may open on the move that broke the rule. The game then begins just before it, while the rule holds. */
export function playableEvent(
  { trace, violatedAt }: Pick<Counterexample, 'trace' | 'violatedAt'>,
  event: number,
): number {
  if (violatedAt === undefined || !trace.events[violatedAt] || event > violatedAt) return event;
  return Math.max(0, Math.min(event, startOfMove(trace, violatedAt) - 1));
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
