/**
 * What a program's timers reveal about its time-outs. Most programs set a timer for each. Others count the *ticks* of one
 * short timer, and show how long they wait only by when they finally send something.
 */
import type { Turn } from './context.ts';

export class Timers {
  /** The longest wait so far. */
  longestMs = 0;
  /** How many timers have fired without sending anything. */
  ticks = 0;
  /** By node: the time of its last event that was no tick, and whether it has ticked since. */
  readonly #activeAt: number[] = [];
  readonly #hasTicked: boolean[] = [];

  noteSet(milliseconds: number): void {
    if (milliseconds > this.longestMs) this.longestMs = milliseconds;
  }

  noteTurn({ kind, node, at, sent }: Turn): void {
    const isTick = kind === 'timer' && sent.length === 0;
    if (isTick) this.ticks++;
    else {
      if (kind === 'timer' && this.#hasTicked[node]) this.noteSet(at - this.#activeAt[node]!);
      this.#activeAt[node] = at;
    }
    this.#hasTicked[node] = isTick;
  }
}
