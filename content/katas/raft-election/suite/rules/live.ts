import { finding, type Finding, omission } from '#grader/check/finding.ts';
import type { Network } from '#grader/sim/world/schedule.ts';
import type { NodeBook, Turn } from '../books/book-entries.ts';
import type { Books } from '../books/books.ts';
import { beatMaxMs, heartbeatCause } from '../books/election-timers.ts';
import { lastRequestOf, lastTimerOf, withLastCall } from './last-calls.ts';
import { milliseconds, Name, name, when } from './rule.ts';

/** How long a settled cluster is watched. */
export const watchedMs = 400;

/** Liveness is not a property of one event, so the watch below checks these rules. */
export const leaderElected = {
  id: 'leader-elected',
  title: 'Once faults stop, a connected majority has a leader',
  headline: 'The cluster never agreed on a leader',
  explanation:
    'A cluster without a leader can do no work. Random timeouts resolve split votes quickly, and 6,000 ms allows for twenty of them.',
  source: 'Ongaro & Ousterhout 2014, §5.2; contract',
};

export const leaderStays = {
  id: 'leader-stays',
  title: 'On a healthy network, the leader and term do not change',
  headline: 'A leader lost its term though nothing failed',
  explanation:
    'The cluster stalls during every election. While heartbeats arrive well before any timeout, no node has a reason to start one.',
  source: 'Ongaro & Ousterhout 2014, §5.6; contract',
};

export const partitionMajorityElects = {
  id: 'partition-majority-elects',
  title: 'If five nodes split into two and three, the three elect a leader',
  headline: 'The majority side had no lasting leader',
  explanation:
    'Three of five nodes are a majority, no matter which side the old leader is on. The other two cannot elect a leader and must not disrupt the majority.',
  source: 'Contract (bonus); Ongaro & Ousterhout 2014, §5.2',
  bonus: true,
};

/**
 * Watches the calm phase of one schedule. It judges the nodes' state, not their activity: a leader without peers may
 * have nothing left to do.
 */
export class Watch {
  readonly #calmAt: number;
  /** The nodes that must follow the leader, as a message names them. */
  readonly #everyone: string;
  /** From this time on, nothing from before the calm can disturb a leader that everyone follows. */
  readonly quietAt: number;
  #settled: { at: number; leader: NodeBook; term: number } | null = null;

  constructor(calmAt: number, { delayMaxMs, spikeMs }: Network, rule: string) {
    this.#everyone = rule === partitionMajorityElects.id ? 'everyone on its side' : 'everyone';
    this.#calmAt = calmAt;
    const stragglersMs = delayMaxMs + spikeMs;
    // By then followers have heard from their leader again, and it from them. A leader that hears no majority may step
    // down.
    const heartbeatAndAnswerMs = beatMaxMs + 2 * delayMaxMs;
    this.quietAt = calmAt + Math.max(stragglersMs, heartbeatAndAnswerMs);
  }

  /** Notes whether everyone follows one leader. The books have been in their current state since `at`. */
  settle(at: number, connected: readonly NodeBook[]): void {
    if (this.#settled !== null) return;
    const leader = connected.find((node) => node.role === 'Leader');
    if (
      leader !== undefined &&
      connected.every((node) => node.term === leader.term && (node === leader || node.role === 'Follower')) &&
      heard(leader, connected)
    )
      this.#settled = { at, leader, term: leader.term };
  }

  /** Call after the books record a turn. Returns a finding, 'seen' if the watch is over, or null. */
  look(turn: Turn, connected: readonly NodeBook[], books: Books): Finding | 'seen' | null {
    if (!connected.includes(turn.node)) return null;
    const settled = this.#settled;
    if (settled === null) {
      this.settle(turn.at, connected);
      return null;
    }
    if (turn.term !== settled.term || turn.election || settled.leader.role !== 'Leader') {
      const won = books.happened.findLast(
        ({ node, wins, term }) => wins && node === settled.leader && term === settled.term,
      );
      return finding`${Name(settled.leader)} became leader of term ${settled.term} ${when(won as Turn)}, and ${this.#everyone} followed it by ${milliseconds(settled.at)}. Nothing failed after that, but ${turn.election ? `${name(turn.node)} started an election` : `${name(turn.node)} ${turn.term === settled.term ? 'became' : `went to term ${turn.term} as`} a ${turn.role.toLowerCase()}`} ${when(turn, turn)}.`;
    }
    return turn.at >= settled.at + watchedMs ? 'seen' : null;
  }

  /** For how long everyone had followed one leader by then, in virtual milliseconds; null if they never did. */
  settledMs(at: number): number | null {
    return this.#settled && at - this.#settled.at;
  }

  /** Call at the schedule's end. Returns a finding if the nodes never settled on a leader. */
  missed(connected: readonly NodeBook[], books: Books): Finding | null {
    if (this.#settled !== null || connected.length === 0) return null;
    const ids = connected.map((node) => node.id);
    const who =
      ids.length === 1
        ? `node ${ids[0]} was up`
        : `nodes ${ids.slice(0, -1).join(', ')} and ${ids.at(-1)} could reach one another`;
    const leader = connected.find((node) => node.role === 'Leader');
    const state = leader
      ? `node ${leader.id} led term ${leader.term}, but not every node followed it`
      : `there was no leader, and the term had reached ${Math.max(...connected.map(({ term }) => term))}`;
    const last = books.happened.findLast(({ node }) => connected.includes(node)) as Turn;
    const found = omission(
      finding`From ${milliseconds(this.#calmAt)} onwards, nothing failed and ${who}. After 6,000 ms, ${state}. ${Name(last.node)}’s last event was ${when(last)}.`,
    );
    const timed = withLastCall(found, lastTimerOf(last.node, last.event, books));
    const request = lastRequestOf(last.node, books);
    return request === null ? timed : { ...withLastCall(timed, request), by: timed.by ?? request.by };
  }
}

/**
 * Everyone has heard from the leader as its follower. A node that only adopted its term may be about to elect, and so
 * may a candidate that gave way to it: that one may keep its timer.
 */
const heard = (leader: NodeBook, connected: readonly NodeBook[]): boolean =>
  connected.every((node) => node === leader || (node.heardTerm === leader.term && node.resetCause === heartbeatCause));
