/** The calm after the faults: who can reach whom, and whether a leader emerges and stays. */
import type { Finding } from '#grader/check/finding.ts';
import type { NodeBook, Turn } from '../books/book-entries.ts';
import type { Books } from '../books/books.ts';
import { leaderStays, partitionMajorityElects, Watch, watchedMs } from '../rules/live.ts';
import type { RaftSchedule } from '../schedules/schedule.ts';

/** A rule that was broken, and how. */
export interface Broken {
  id: string;
  found: Finding;
}

/** Checks the liveness rules in one execution, from the time at which its faults have stopped. */
export class Calm {
  readonly #books: Books;
  readonly #liveness: NonNullable<RaftSchedule['liveness']>;
  readonly #watch: Watch;
  /** The nodes that can reach one another once all are up. */
  readonly #side: readonly NodeBook[];
  /** Whether `quietAt` has passed. */
  #quiet = false;

  constructor(
    { calmAt, network }: RaftSchedule['world'],
    liveness: NonNullable<RaftSchedule['liveness']>,
    books: Books,
  ) {
    this.#books = books;
    this.#liveness = liveness;
    this.#side = liveness.connected.map((index) => books.nodes[index] as NodeBook);
    this.#watch = new Watch(calmAt, network, liveness.rule);
  }

  /**
   * Call before each turn and at the schedule's end. Once `quietAt` has passed, notes the state that the last turn
   * left.
   */
  until(at: number): void {
    const { quietAt } = this.#watch;
    if (this.#quiet || at < quietAt) return;
    this.#quiet = true;
    const connected = this.#connected();
    if (connected) this.#watch.settle(quietAt, connected);
  }

  /** Call after the books record a turn. Returns the rule that it broke, 'seen' if the watch is over, or null. */
  look(turn: Turn): Broken | 'seen' | null {
    if (!this.#quiet) return null;
    const connected = this.#connected();
    const seen = connected && this.#watch.look(turn, connected, this.#books);
    if (seen === null || seen === 'seen') return seen;
    const { id } = this.#liveness.rule === partitionMajorityElects.id ? partitionMajorityElects : leaderStays;
    return { id, found: seen };
  }

  /** Call at the schedule's end. Returns the broken rule if no leader emerged. */
  missed(endAt: number): Broken | null {
    this.until(endAt);
    const connected = this.#connected();
    const found = connected && this.#watch.missed(connected, this.#books);
    return found && { id: this.#liveness.rule, found };
  }

  /** Ids of the rules that the calm had put to the test when the execution ended. */
  reached(endedAt: number): string[] {
    const { rule } = this.#liveness;
    const settledMs = this.#watch.settledMs(endedAt);
    // A lone node elects itself without a message, which shows nothing about a cluster.
    if (settledMs === null || this.#side.length < 2) return [];
    return settledMs >= watchedMs && rule !== partitionMajorityElects.id ? [rule, leaderStays.id] : [rule];
  }

  /**
   * The nodes that can reach one another in the calm. Null if they are not a majority, or if one of them is still
   * paused.
   */
  #connected(): readonly NodeBook[] | null {
    // This runs after every event of the calm, and nearly always all nodes are running.
    if (this.#side.every(isRunning)) return this.#side.length < this.#books.majority ? null : this.#side;
    const up = this.#side.filter((node) => node.up);
    return up.length < this.#books.majority || up.some(({ paused }) => paused) ? null : up;
  }
}

const isRunning = ({ up, paused }: NodeBook): boolean => up && !paused;
