/** The judge's own payment processor, and the ledger that says how often money really moved. */
import { dayMs } from './schedule.ts';

export interface ChargeRequest {
  amount: number;
  currency: string;
  cardToken: string;
  /** The downstream call's key, or null if it has none. */
  idempotencyKey: string | null;
}

export interface Charge {
  id: string;
  amount: number;
  currency: string;
}

/** Money that moved. */
export interface Move extends Charge {
  cardToken: string;
  /** The index of the request that moved it. */
  request: number;
  at: number;
}

export type ChargeOutcome =
  | { kind: 'charged'; charge: Charge }
  | { kind: 'refused'; code: 'KEY_REUSED' | 'CARD_DECLINED' };

export interface Processor {
  readonly ledger: readonly Move[];
  /** Moves money, unless the downstream key has been used before. */
  charge(call: ChargeRequest, request: number, now: number): ChargeOutcome;
  /** Declines the card and remembers that under the key, unless the key has been used before. */
  decline(call: ChargeRequest, request: number, now: number): ChargeOutcome;
  /** When the processor will have forgotten every key used so far, or 0 if none was used. */
  forgottenAt(): number;
}

/** What the processor remembers under a downstream key, for 24 hours from its first use. */
interface Memory {
  amount: number;
  currency: string;
  cardToken: string;
  outcome: ChargeOutcome;
  until: number;
}

/** Starts a processor for one execution, with an empty ledger and no remembered keys. */
export function createProcessor(): Processor {
  const ledger: Move[] = [];
  const memories = new Map<string, Memory>();

  const once = (call: ChargeRequest, now: number, decide: () => ChargeOutcome): ChargeOutcome => {
    const { idempotencyKey: key, amount, currency, cardToken } = call;
    if (key === null) return decide();
    const memory = memories.get(key);
    if (memory && now < memory.until) {
      const same = memory.amount === amount && memory.currency === currency && memory.cardToken === cardToken;
      return same ? memory.outcome : { kind: 'refused', code: 'KEY_REUSED' };
    }
    const outcome = decide();
    memories.set(key, { amount, currency, cardToken, outcome, until: now + dayMs });
    return outcome;
  };

  return {
    ledger,
    charge: (call, request, now) =>
      once(call, now, () => {
        const { amount, currency, cardToken } = call;
        const charge = { id: `ch_${ledger.length + 1}`, amount, currency };
        ledger.push({ ...charge, cardToken, request, at: now });
        return { kind: 'charged', charge };
      }),
    decline: (call, _request, now) => once(call, now, () => ({ kind: 'refused', code: 'CARD_DECLINED' })),
    forgottenAt: () =>
      Math.max(0, ...[...memories.values()].map(({ until }) => until), ...ledger.map(({ at }) => at + dayMs)),
  };
}
