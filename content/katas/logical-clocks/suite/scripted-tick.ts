/**
 * Finds a tick that is not left to chance, such as a fixed opening or a last round of deliveries. Pooling all ticks
 * hides those, so each tick is tallied on its own.
 */
import type { Kind } from './kinds.ts';
import type { Line } from './simulated.ts';

/** A choice that never came up at one tick, although it does at others. */
export interface ScriptedTick {
  tick: number;
  /** Completes "the event …". */
  never: string;
  /** A run in which the choice was open at that tick. */
  example: readonly Line[];
}

/** One event of a run, and what there was to choose from. */
interface Turn {
  process: number;
  kind: Kind;
  previous: number | undefined;
  inFlight: number;
  /** Known only with two processes, because a trace names a receiver only once the message arrives. */
  hasQueued: boolean;
  /** Whether one of two processes has queued messages, and the other has none. */
  isLopsided: boolean;
}

interface Choice {
  never: string;
  /** Its chance with equal odds, at least. */
  odds: number;
  isOpen(turn: Turn): boolean;
  isMade(turn: Turn): boolean;
}

/**
 * The largest chance that a correct simulation misses one choice at one tick. A verdict makes under 3,000 such tests,
 * and most simulations are far from this bound in all of them.
 */
const badLuckMax = 1e-9;

/** The earliest such tick, or null. The runs must be independent and equally long. */
export function scriptedTickIn(processes: number, runs: readonly (readonly Line[])[]): ScriptedTick | null {
  if (processes === 1 || runs.length === 0) return null;
  const turns = runs.map((lines) => turnsOf(processes, lines));
  const found = choicesOf(processes).flatMap((choice) => {
    const tick = missedAt(choice, turns);
    if (tick < 0) return [];
    return [{ tick, never: choice.never, example: runs[turns.findIndex((run) => choice.isOpen(run[tick]!))]! }];
  });
  return found.sort((a, b) => a.tick - b.tick)[0] ?? null;
}

/** The first tick at which bad luck cannot explain that the choice was never made, or −1. */
function missedAt(choice: Choice, runs: readonly (readonly Turn[])[]): number {
  const open = runs[0]!.map(() => 0);
  const made = [...open];
  for (const turns of runs)
    for (let tick = 0; tick < turns.length; tick++) {
      if (!choice.isOpen(turns[tick]!)) continue;
      open[tick]! += 1;
      if (choice.isMade(turns[tick]!)) made[tick]! += 1;
    }
  // Odds may be uneven and may vary, so expect only half of the simulation's own, or of equal odds if that is less.
  const chance = Math.min(sumOf(made) / sumOf(open), choice.odds) / 2;
  return open.findIndex((times, tick) => made[tick] === 0 && (1 - chance) ** times < badLuckMax);
}

const sumOf = (counts: readonly number[]): number => counts.reduce((sum, count) => sum + count, 0);

function choicesOf(processes: number): Choice[] {
  const kindsWhile = (when: string, isOpen: Choice['isOpen'], ...possible: Kind[]) =>
    possible.map((kind) => ({
      never: `was never a ${kind === 'local' ? 'local one' : kind} while ${when}`,
      odds: 1 / 3,
      isOpen,
      isMade: (turn: Turn) => turn.kind === kind,
    }));
  return [
    ...Array.from({ length: processes }, (_, id) => ({
      never: `never fell to process ${id}`,
      odds: 1 / processes,
      isOpen: () => true,
      isMade: ({ process }: Turn) => process === id,
    })),
    {
      never: 'never fell to the process that had just acted',
      odds: 1 / processes,
      isOpen: ({ previous }) => previous !== undefined,
      isMade: ({ process, previous }) => process === previous,
    },
    ...kindsWhile('no message was in flight', ({ inFlight }) => inFlight === 0, 'local', 'send'),
    ...kindsWhile('a message was in flight', ({ inFlight }) => inFlight > 0, 'local', 'send'),
    ...kindsWhile('its process had a queued message', ({ hasQueued }) => hasQueued, 'local', 'send', 'receive'),
    {
      never: 'never fell to a process with an empty queue while the other had a message waiting',
      odds: 1 / 2,
      isOpen: ({ isLopsided }) => isLopsided,
      isMade: ({ hasQueued }) => !hasQueued,
    },
  ];
}

function turnsOf(processes: number, lines: readonly Line[]): Turn[] {
  const queued = [0, 0];
  let inFlight = 0;
  let previous: number | undefined;
  return lines.map(({ process, kind }) => {
    const hasQueued = processes === 2 && queued[process]! > 0;
    const turn = { process, kind, previous, inFlight, hasQueued, isLopsided: queued[0]! > 0 !== queued[1]! > 0 };
    const change = kind === 'send' ? 1 : kind === 'receive' ? -1 : 0;
    if (processes === 2) queued[kind === 'send' ? 1 - process : process]! += change;
    inFlight += change;
    previous = process;
    return turn;
  });
}
