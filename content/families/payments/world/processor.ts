/** The card processor, as a service. Its answers also say whether money really moved. */
import { dayMs } from '#contract/time-units.ts';
import type { Service } from '#grader/sim/service/service.ts';

export interface ChargeRequest {
  amount: number;
  currency: string;
  cardToken: string;
  /** The downstream call's key, or null if it has none. */
  idempotencyKey: string | null;
}

interface Charge {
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

type Decision = { kind: 'charged'; charge: Charge } | { kind: 'refused'; code: 'KEY_REUSED' | 'CARD_DECLINED' };

/** With `declines`, the card is declined, unless the downstream key has been used before. */
export interface ChargeCall {
  charge: ChargeRequest;
  declines: boolean;
}

export interface ChargeAnswer {
  decision: Decision;
  moved: Move | null;
}

/** What it remembers under a downstream key, for 24 hours. The list is linked, so that no state copies it. */
interface Memory {
  asked: ChargeRequest;
  decision: Decision;
  until: number;
  earlier: Memory | null;
}

export interface ProcessorState {
  moves: number;
  latest: Memory | null;
  /** When it will have forgotten every charge and key so far. */
  forgottenAt: number;
}

export const newProcessor: ProcessorState = { moves: 0, latest: null, forgottenAt: 0 };

export const processor: Service<ProcessorState, ChargeCall, ChargeAnswer, never> = {
  apply(state, { charge: asked, declines }, { now, client }) {
    const known = recalled(state, asked, now);
    if (known) return { state, answer: { decision: known, moved: null } };
    const { amount, currency, cardToken, idempotencyKey } = asked;
    const id = `ch_${state.moves + 1}`;
    const decision: Decision = declines
      ? { kind: 'refused', code: 'CARD_DECLINED' }
      : { kind: 'charged', charge: { id, amount, currency } };
    const moved = declines ? null : { id, amount, currency, cardToken, request: client, at: now };
    const answer = { decision, moved };
    if (declines && idempotencyKey === null) return { state, answer };
    const until = now + dayMs;
    const latest = idempotencyKey === null ? state.latest : { asked, decision, until, earlier: state.latest };
    return { state: { moves: state.moves + (moved ? 1 : 0), latest, forgottenAt: until }, answer };
  },
  // Nobody can see it forget, so `recalled` just skips old keys.
  expiresAt: () => Infinity,
  expire: (state) => ({ state }),
  hangUp: (state) => state,
};

function recalled({ latest }: ProcessorState, call: ChargeRequest, now: number): Decision | null {
  for (let memory = latest; memory && now < memory.until; memory = memory.earlier) {
    const { idempotencyKey, amount, currency, cardToken } = memory.asked;
    if (idempotencyKey !== call.idempotencyKey) continue;
    const same = amount === call.amount && currency === call.currency && cardToken === call.cardToken;
    return same ? memory.decision : { kind: 'refused', code: 'KEY_REUSED' };
  }
  return null;
}
