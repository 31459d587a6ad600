/** Ways to strike one node with one fault, again and again. */
import { limits } from '../../world/limits.ts';
import type { FaultEffect, Schedule, Trouble } from '../../world/schedule.ts';
import { fault, longTtlMs, placedAt, shortTtlMs, trouble, upTo } from './building-blocks.ts';

export type Strikes = Pick<Schedule, 'faults' | 'troubles'>;

export interface Ordeal extends Strikes {
  /** By then the last fault has ended. */
  overAt: number;
  /** The shortest, unless it is given. */
  ttlMs?: number;
}

/** After this long, a fault is no longer recent. */
export const recoveredMs = (ttlMs: number): number => ttlMs + limits.recoverPlusMs + 100;

/** Enough for a wait of 50 ms that grows by a tenth each time, or by 250 ms, to outgrow the contract's limit. */
export const often = 64;
/** For faults that cost more events. A wait of 50 ms must then grow by three tenths. */
export const lessOften = 24;
/** A loss takes this long to show, so that a node that retries at once stays within the limit on requests. */
export const noticedMs = 1_000;

/** At fixed times, which also reaches a node that sends nothing. Each fault is over within `everyMs`. */
export function steadily(times: number, everyMs: number, strike: (at: number) => Partial<Strikes>): Ordeal {
  const all = upTo(times).map((nth) => strike(placedAt + nth * everyMs));
  return {
    faults: all.flatMap(({ faults = [] }) => faults),
    troubles: all.flatMap(({ troubles = [] }) => troubles),
    overAt: placedAt + times * everyMs,
  };
}

/** Two ordeals at fixed times share the calm that follows, which is dear. */
export function inTurn(first: Ordeal, second: Ordeal): Ordeal {
  const laterMs = first.overAt - placedAt;
  const later = <Strike extends { at: number }>(one: Strike): Strike => ({ ...one, at: one.at + laterMs });
  return {
    faults: [...first.faults, ...second.faults.map(later)],
    troubles: [...first.troubles, ...second.troubles.map(later)],
    overAt: second.overAt + laterMs,
  };
}

/** A wait that is capped at a share of the TTL may be too long for a hand-over only with the longest. */
export const withLongTtl = (ordeal: Ordeal): Ordeal => ({
  ...ordeal,
  ttlMs: longTtlMs,
  // The node may then stay away for longer, too.
  troubles: ordeal.troubles.map((one) =>
    one.recurs ? { ...one, withinMs: one.withinMs! + longTtlMs - shortTtlMs } : one,
  ),
});

export const steadyFaults = (who: number, times: number, everyMs: number, effect: FaultEffect): Ordeal =>
  steadily(times, everyMs, (at) => ({ faults: [fault(at, who, effect)] }));

/**
 * At the node's own pace. Faults at fixed times would miss a node that is backing off, so its wait would stop growing.
 * The ordeal ends early only if the node stays away for longer than the contract allows.
 */
export function atItsPace(...recurring: Trouble[]): Ordeal {
  const overAt = Math.max(...recurring.flatMap(({ ms, recurs }) => [ms, recurs!.everyMs]));
  const withinMs = overAt + recoveredMs(shortTtlMs) + shortTtlMs;
  return { faults: [], troubles: recurring.map((one) => ({ ...one, withinMs })), overAt };
}

/** Each time that a lone node leads again. The fault is over within `everyMs`. */
export const inOffice = (times: number, everyMs: number, fate: Partial<Trouble>): Trouble =>
  trouble({ who: 'leader', call: 'all', ...fate, recurs: { times, everyMs } });

/** Every call of this name. */
export const inARow = (times: number, call: string, fate: Partial<Trouble>): Trouble =>
  trouble({ call, ...fate, recurs: { times, everyMs: 0 } });

/** When no trouble of the ordeal can strike any more. */
export const lapsesAt = ({ troubles, overAt }: Ordeal): number =>
  Math.max(overAt, ...troubles.map(({ at, withinMs = 0 }) => at + withinMs));
