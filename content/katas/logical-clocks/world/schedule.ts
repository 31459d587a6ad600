/** This kata's schedule: the processes' own moves, when their messages arrive, and any false stamps. */
import type { Fate, Network, WorldSchedule } from '#grader/sim/world/schedule.ts';

/** Times are virtual milliseconds. */
export type Move =
  | { kind: 'local'; at: number; process: number }
  /** `message` is a unique integer ≥ 0. */
  | { kind: 'send'; at: number; process: number; to: number; message: number; arrivesAt?: number };

/**
 * A false stamp for the event at that time. It only affects a trace that is given to the submission (verification): the
 * events themselves are unchanged.
 */
export interface Claim {
  at: number;
  lamport?: number;
  /** One entry per process. */
  vector?: number[];
}

export interface Schedule {
  /** At least 1; they are numbered from 0. */
  processes: number;
  /** In order of time. */
  moves: readonly Move[];
  /**
   * Decides when messages arrive. Null if the schedule is written out: each message then has its own unique arrival
   * time, or never arrives.
   */
  network: (Network & { seed: number }) | null;
  /** The execution ends after this many events. */
  events: number;
  claims: readonly Claim[];
  /** Set if a function also gets this trace after many calls with another. */
  afterMany?: true;
}

/** A written-out schedule: its moves fix every arrival, so it needs no network. */
export const written = (processes: number, moves: readonly Move[]): Schedule => ({
  processes,
  moves,
  network: null,
  events: Infinity,
  claims: [],
});

/** The times of a written-out schedule's events, in order. */
export const timesOf = ({ moves }: Pick<Schedule, 'moves'>): number[] =>
  moves.flatMap(timesOfMove).sort((a, b) => a - b);

const timesOfMove = (move: Move): number[] =>
  move.kind === 'send' && move.arrivesAt !== undefined ? [move.at, move.arrivesAt] : [move.at];

const ids = Array.from({ length: 16 }, (_, id) => id);
const none: readonly never[] = [];
const calm: Network = { delayMinMs: 0, delayMaxMs: 0, loss: 0, duplication: 0, spike: 0, spikeMs: 0 };

/**
 * Converts the schedule for the simulated world. Nothing fails, and every message arrives once, though possibly after
 * the end.
 */
export function worldOf({ processes, moves, network }: Schedule): WorldSchedule<never> {
  return {
    ids: ids.slice(0, processes),
    disks: none,
    seed: network?.seed ?? 0,
    commonDraws: 0,
    network: network ?? calm,
    faults: none,
    moments: none,
    fates: network === null ? fatesOf(processes, moves) : null,
    calmAt: Infinity,
    endAt: Infinity,
  };
}

/** Arrivals as the network indexes them: by link, then by the message's position on that link. */
function fatesOf(processes: number, moves: readonly Move[]): Fate[] {
  const sent = new Array<number>(processes * processes).fill(0);
  return moves.flatMap((move) => {
    if (move.kind === 'local') return [];
    const { at, process: from, to, arrivesAt = Infinity } = move;
    return [{ from, to, nth: sent[from * processes + to]!++, outcome: arrivesAt - at }];
  });
}
