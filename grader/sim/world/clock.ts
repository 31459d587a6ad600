/** Converts between the world's true time and a node's own clock, which its timers follow too. */
import type { Slot } from './slot.ts';

type Timekeeper = Pick<Slot<unknown, unknown>, 'clock' | 'startedAt'>;

/** What the node's `now()` returns at this true time. */
export const timeShown = ({ clock, startedAt }: Timekeeper, at: number): number =>
  clock === null ? at - startedAt : clock.offsetMs + clock.rate * (at - startedAt);

/** The true time at which a timer fires that the node sets `now`. */
export function dueAt(node: Timekeeper, now: number, milliseconds: number): number {
  if (node.clock === null) return now + milliseconds;
  const set = timeShown(node, now);
  let at = now + milliseconds / node.clock.rate;
  // Rounding may leave the clock just short of the deadline, and a program that then waits for the rest would spin.
  // Programs compare in either of these two ways, which round differently.
  for (let nudge = 2 ** -32; ; nudge *= 2) {
    const shown = timeShown(node, at);
    if (shown >= set + milliseconds && shown - set >= milliseconds) return at;
    at += nudge;
  }
}
