/**
 * Steers a simulation through `random()` alone. Each program uses the numbers in its own way, so short trial runs look
 * for a few numbers that, repeated, give the same event on every tick.
 */
import { randomOf } from '#grader/sim/random.ts';
import type { Line, ReadTrace } from '../../world/simulated.ts';

/** Runs the simulation with a random sequence that starts with `opening`, and goes on as an ordinary one. */
export type Simulation = (ticks: number, opening: readonly number[], seed?: number) => ReadTrace;

/** The numbers that one tick draws. */
export type Pattern = readonly number[];

const upTo = (last: number): number[] => Array.from({ length: last }, (_, index) => index + 1);

export const usualLengthMax = 5;
/**
 * A program that shuffles or draws lots needs more. The search cannot count its draws instead, because Python and Go
 * fetch theirs ahead.
 */
const rareLengths = upTo(20).slice(usualLengthMax);
/** The most common first: a send usually draws a process, a kind and a receiver. */
const patternLengths = [3, 2, 4, 1, usualLengthMax, ...rareLengths];
const trialsPerLength = 32;
const trialSends = 12;
const trialReceives = 6;

export const repeat = (pattern: Pattern, times: number): number[] => new Array<Pattern>(times).fill(pattern).flat();

/** How many sends of this process a trace starts with. */
export function burstIn(lines: readonly Line[], sender: number): number {
  const end = lines.findIndex(({ process, kind }) => process !== sender || kind !== 'send');
  return end < 0 ? lines.length : end;
}

/** A pattern that makes this process send once, or null. */
export function findSending(simulation: Simulation, sender: number): Pattern | null {
  for (const pattern of patternsOf(patternLengths.flatMap((length) => repeat([length], trialsPerLength)))) {
    // Most patterns fail at once, so a very short run sifts them.
    if (burstIn(simulation(3, repeat(pattern, trialSends)).lines, sender) < 3) continue;
    const sends = burstIn(simulation(trialSends + 4, repeat(pattern, trialSends)).lines, sender);
    // A program may draw before its first tick, and chance may add a send.
    if (Math.abs(sends - trialSends) <= 2) return pattern;
  }
  return null;
}

/** The pattern that gives the most receives in a row after `sending`. Empty if none receives anything. */
export function findReceiving(simulation: Simulation, sending: Pattern): Pattern {
  // A receive draws no receiver and no delay, but it may draw a message.
  const likely = [0, -1, 0, -1, -2, 1].map((more) => Math.max(1, sending.length + more));
  const lengths = sending.length > usualLengthMax ? repeat(upTo(sending.length + 1), 2) : likely;
  let best: Pattern = [];
  let bestScore = 0;
  for (const pattern of patternsOf(repeat(lengths, trialsPerLength / 2))) {
    const opening = repeat(sending, trialSends).concat(repeat(pattern, trialReceives));
    const { lines } = simulation(trialSends + trialReceives, opening);
    const receives = longestReceivingIn(lines);
    if (receives >= trialReceives) return pattern;
    // A tiny queue makes many patterns tie, and the one that starts first owes least to chance.
    const score = receives - lines.findIndex(({ kind }) => kind === 'receive') / lines.length;
    if (receives === 0 || score <= bestScore) continue;
    best = pattern;
    bestScore = score;
  }
  return best;
}

function longestReceivingIn(lines: readonly Line[]): number {
  let row = 0;
  return Math.max(0, ...lines.map(({ kind }) => (row = kind === 'receive' ? row + 1 : 0)));
}

function* patternsOf(lengths: readonly number[]): Generator<Pattern> {
  const random = randomOf(1);
  for (const length of lengths) yield Array.from({ length }, () => random.fraction());
}
