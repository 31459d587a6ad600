/** Ways to strike one node with one fault, again and again. */
import { limits } from '../../world/limits.ts';
import type { Blow, Schedule, Trouble } from '../../world/schedule.ts';
import { fault, placedAt, shortTtlMs, trouble, upTo } from './building-blocks.ts';

export type Strikes = Pick<Schedule, 'faults' | 'troubles'>;

export interface Ordeal extends Strikes {
  /** By then the last fault has ended. */
  overAt: number;
}

/** After this long, a fault is no longer recent. */
export const recoveredMs = shortTtlMs + limits.recoverPlusMs + 100;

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

export const blows = (who: number, times: number, everyMs: number, blow: Blow): Ordeal =>
  steadily(times, everyMs, (at) => ({ faults: [fault(at, who, blow)] }));

/**
 * At the node's own pace. Faults at fixed times would miss a node that is backing off, so its wait would stop growing.
 * The ordeal ends early only if the node stays away for longer than the contract allows.
 */
export function atItsPace(...recurring: Trouble[]): Ordeal {
  const overAt = Math.max(...recurring.flatMap(({ ms, recurs }) => [ms, recurs!.everyMs]));
  const withinMs = overAt + recoveredMs + shortTtlMs;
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
