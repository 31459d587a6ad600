/** What the shrinkers know about the violation that they must keep. */
import type { Fate } from '#grader/sim/world/schedule.ts';
import type { Turn } from '../books/book-entries.ts';

/** How an execution broke the rule that is being shrunk. */
export interface Broken {
  happened: readonly Turn[];
  /** Index of the event that broke it. */
  event: number;
  /** Whether it is a liveness rule. No single event breaks those, so the calm and the end must stay. */
  liveness: boolean;
  /** The fate that each message had. */
  fates: readonly Fate[];
}
