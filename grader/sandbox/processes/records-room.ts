/**
 * The judge's records of an execution share the submission's heap, but are not its memory. So if a job runs out of memory beside
 * large records, the pool judges it again with room for them. In that try a folder kata keeps every message as text, whose
 * size is known, and the parent holds the records to their budget.
 *
 * The first try does neither. Text costs CPU time, and it would count a string each time that it is sent, although
 * JavaScript shares it. So a job that fits into the submission's own memory never meets the budget.
 *
 * The room cannot grow with the records, because V8 fills any heap with garbage, and an isolate's size is fixed.
 */
import type { Room } from '../child-protocol.ts';
import type { Limits } from '../limits.ts';
import type { Exhausted, Outcome } from '../outcome.ts';

/** Smaller records get only this share of the room, so that they leave little of it to the submission. */
const smallShare = 1 / 8;

/** Records need more than their own size: for a trace of them, and in the process for the heap's waste too. */
export function roomFor(seenMib: number, limits: Limits): Room {
  const smallMib = smallShare * limits.recordsMib;
  const recordsMib = seenMib < smallMib ? smallMib : limits.recordsMib;
  return { recordsMib, heapMib: 1.5 * recordsMib, residentMib: 2 * recordsMib };
}

/** Python and Go may also exhaust a smaller limit of their own, which no room would raise. */
export const isOutOfMemory = (ended: Outcome | undefined, { memoryMib }: Limits): boolean =>
  ended?.kind === 'exhausted' && ended.resource === 'memory' && ended.limit === memoryMib;

/** The list of resources is closed, and `output` has always meant messages and state too. */
export const overBudget = ({ recordsMib }: Limits): Exhausted => ({
  kind: 'exhausted',
  resource: 'output',
  limit: recordsMib * 1_024,
  records: true,
});
