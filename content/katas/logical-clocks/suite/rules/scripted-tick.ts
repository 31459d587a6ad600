/**
 * Finds a tick that is not left to chance, such as a fixed opening or a last round of deliveries. Pooling all ticks
 * hides those, so each tick is tallied on its own.
 */
import type { Kind } from '../../world/kinds.ts';
import type { Line } from '../../world/simulated.ts';

/** A tick that is not left to chance. */
export interface ScriptedTick {
  tick: number;
  /** Completes "the event …", and says what follows from that. */
  how: string;
  /** A run that shows it. */
  example: readonly Line[];
}

/** One event of a run, and what there was to choose from. */
interface Turn {
  process: number;
  kind: Kind;
  previous: number | undefined;
  inFlight: number;
  /**
   * The age of the process's oldest queued message, or 0. Known only with two processes, because a trace names a
   * receiver only once the message arrives.
   */
  waitedTicks: number;
  /** Whether one of two processes has queued messages, and the other has none. */
  isLopsided: boolean;
}

interface Choice {
  never: string;
  /** Its chance with equal odds, at least. */
  odds: number;
  isOpen: (turn: Turn) => boolean;
  isMade: (turn: Turn) => boolean;
  /** If set, only turns with the same value are expected to have the same odds. */
  dependsOn?: (turn: Turn) => number;
}

/**
 * The largest chance that a correct simulation misses one choice at one tick. A verdict makes fewer than 100,000
 * such tests, so it accuses at most one in 10,000 simulations that sit on this bound everywhere. With equal odds, the
 * chance is the bound's square.
 */
export const badLuckMax = 1e-9;

/** Runs of one simulation, independent and equally long. */
export interface Sample {
  processes: number;
  runs: readonly (readonly Line[])[];
  /** Plays runs of the usual length. They give the odds of a choice that is missing from `runs` altogether. */
  usualRuns: () => Sample['runs'];
}

/** The earliest such tick, or null. */
export function scriptedTickIn({ processes, runs, usualRuns }: Sample, luckMax = badLuckMax): ScriptedTick | null {
  if (processes === 1 || runs.length === 0) return null;
  const turns = runs.map((lines) => turnsOf(processes, lines));
  const found = choicesOf(processes).flatMap((choice) => {
    const suspects = suspectsOf(choice, turns, luckMax);
    if (suspects.length === 0) return [];
    const isEverMade = turns.some((run) => run.some((turn) => choice.isOpen(turn) && choice.isMade(turn)));
    const chanceIn = chancesOf(choice, isEverMade ? turns : usualRuns().map((lines) => turnsOf(processes, lines)));
    const missed = suspects.find(({ open }) => open.reduce((luck, turn) => luck * (1 - chanceIn(turn)), 1) < luckMax);
    if (!missed) return [];
    const { ticks } = missed;
    const tick = ticks[0]!;
    const later = ticks.length > 1 ? `, and the same goes for every tick up to ${ticks.at(-1)!}` : '';
    const elsewhere = isEverMade ? 'at other ticks' : 'in runs of another length';
    const how = `${choice.never}${later}. That does happen ${elsewhere}, so this tick is not left to chance`;
    return [{ tick, how, example: runs[turns.findIndex((run) => choice.isOpen(run[tick]!))]! }];
  });
  return found.sort((a, b) => a.tick - b.tick)[0] ?? null;
}

/** Ticks at which no run made a choice, and the turns that could have. */
interface Missed {
  ticks: number[];
  open: Turn[];
}

/**
 * The ticks at which even half of equal odds would have led to the choice. Stretches of ticks follow, because a few runs
 * say too little about each.
 */
function suspectsOf(choice: Choice, runs: readonly (readonly Turn[])[], luckMax: number): Missed[] {
  const missed = new Map<number, Turn[]>();
  for (const tick of runs[0]!.keys()) {
    const open = missedAt(tick, choice, runs);
    if (open.length > 0) missed.set(tick, open);
  }
  const stretches = Map.groupBy(missed.keys(), (tick, index) => tick - index).values();
  const turnsIn = (ticks: number[]): number => ticks.reduce((sum, tick) => sum + missed.get(tick)!.length, 0);
  return [...[...missed.keys()].map((tick) => [tick]), ...stretches]
    .filter((ticks) => (1 - choice.odds / 2) ** turnsIn(ticks) < luckMax)
    .map((ticks) => ({ ticks, open: ticks.flatMap((tick) => missed.get(tick)!) }));
}

/** The turns that could have made the choice at this tick. Empty if any of them did. */
function missedAt(tick: number, choice: Choice, runs: readonly (readonly Turn[])[]): Turn[] {
  const open: Turn[] = [];
  for (const turns of runs) {
    const turn = turns[tick]!;
    if (!choice.isOpen(turn)) continue;
    if (choice.isMade(turn)) return [];
    open.push(turn);
  }
  return open;
}

/** Odds may be uneven and may vary, so this expects only half of the simulation's own, or of equal odds if that is less. */
function chancesOf(choice: Choice, runs: readonly (readonly Turn[])[]): (turn: Turn) => number {
  const likeness = (turn: Turn) => choice.dependsOn?.(turn) ?? 0;
  const shares = new Map<number, number>();
  for (const [like, turns] of Map.groupBy(runs.flat().filter(choice.isOpen), likeness))
    shares.set(like, turns.filter(choice.isMade).length / turns.length);
  return (turn) => Math.min(shares.get(likeness(turn)) ?? 0, choice.odds) / 2;
}

const hasQueued = ({ waitedTicks }: Turn): boolean => waitedTicks > 0;
const queued = 'its process had a queued message';

const kindWhile = (kind: Kind, when: string, isOpen: Choice['isOpen']): Choice => ({
  never: `was never a ${kind === 'local' ? 'local one' : kind} while ${when}`,
  odds: 1 / 3,
  isOpen,
  isMade: (turn) => turn.kind === kind,
});

function choicesOf(processes: number): Choice[] {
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
    ...(['local', 'send'] as const).flatMap((kind) => [
      kindWhile(kind, 'no message was in flight', ({ inFlight }) => inFlight === 0),
      kindWhile(kind, 'a message was in flight', ({ inFlight }) => inFlight > 0),
      kindWhile(kind, queued, hasQueued),
    ]),
    // A simulation may delay every message, and then receives nothing in its first ticks.
    { ...kindWhile('receive', queued, hasQueued), dependsOn: ({ waitedTicks }) => waitedTicks },
    {
      never: 'never fell to a process with an empty queue while the other had a message waiting',
      odds: 1 / 2,
      isOpen: ({ isLopsided }) => isLopsided,
      isMade: (turn) => !hasQueued(turn),
    },
  ];
}

function turnsOf(processes: number, lines: readonly Line[]): Turn[] {
  /** The ticks of the sends that wait for each of two processes, oldest first. */
  const queues: [number[], number[]] = [[], []];
  let inFlight = 0;
  return lines.map(({ process, kind, message }, tick) => {
    const queue = processes === 2 ? queues[process]! : [];
    const turn = {
      process,
      kind,
      previous: lines[tick - 1]?.process,
      inFlight,
      waitedTicks: tick - (queue[0] ?? tick),
      isLopsided: queues[0].length > 0 !== queues[1].length > 0,
    };
    if (kind === 'local') return turn;
    inFlight += kind === 'send' ? 1 : -1;
    if (processes !== 2) return turn;
    if (kind === 'send') queues[1 - process]!.push(tick);
    else queues[process] = queue.filter((sentAt) => lines[sentAt]!.message !== message);
    return turn;
  });
}
