/** Tells a class's arrival from its lesson. A rush of first pages would otherwise pass for the lesson's slowest. */
import { type CpuTime, cpuTimeOf, outsideSandbox } from './cpu-time.ts';
import { canMeter, type Meter } from './meter.ts';
import { type Ledger, type WaitKind, waitKinds } from './people/ledger.ts';
import { type Spread, spreadOf } from './people/tally.ts';
import { type Compared, compareBy } from './sizing.ts';

export type Waits = Record<WaitKind, Spread | null>;

export interface Span {
  seconds: number;
  /** Null on systems other than Linux. */
  cpuMs: CpuTime | null;
}

export interface Phase extends Span {
  waits: Waits;
}

export interface Phases {
  /** Until the last learner has an editor. */
  arrival: Phase;
  /** From then until the time is up. Its waits include those for the last results. */
  lesson: Phase;
}

export const spreadsOf = (waits: (kind: WaitKind) => readonly number[]): Waits =>
  Object.fromEntries(waitKinds.map((kind) => [kind, spreadOf(waits(kind))])) as Waits;

export async function meterUntil(meter: Pick<Meter, 'during'>, end: Promise<unknown>): Promise<Span> {
  const began = performance.now();
  const used = await meter.during(() => end);
  return {
    seconds: Math.round(performance.now() - began) / 1000,
    cpuMs: canMeter ? cpuTimeOf((part) => Math.round(used[part])) : null,
  };
}

type Moments = Record<'arrived' | 'timeUp' | 'answered', Promise<unknown>>;

/** A wait belongs to the phase in which it ends. */
export async function meterPhases(meter: Pick<Meter, 'during'>, ledger: Ledger, moments: Moments): Promise<Phases> {
  const arrival = await meterUntil(meter, moments.arrived);
  const early = spreadsOf((kind) => ledger.waits[kind]);
  const lesson = await meterUntil(meter, moments.timeUp);
  await moments.answered;
  const late = spreadsOf((kind) => ledger.waits[kind].slice(early[kind]?.count));
  return { arrival: { ...arrival, waits: early }, lesson: { ...lesson, waits: late } };
}

/** In CPU milliseconds per second, because two arrivals never end at the same moment. Null if one left no time. */
export function compareLessons(own: Span, other: Span): Record<'outsideSandbox' | 'installation', Compared> | null {
  if (Math.min(own.seconds, other.seconds) < 1) return null;
  const by = (ms: (time: CpuTime) => number) => compareBy(own, other, ({ cpuMs, seconds }) => ms(cpuMs!) / seconds);
  return { outsideSandbox: by(outsideSandbox), installation: by((time) => outsideSandbox(time) + time.sandbox) };
}
