/** A store and the processor side by side, as the one service of a world. */
import type { ServiceOf, Types } from '#grader/sim/service/service.ts';
import { type ChargeAnswer, type ChargeCall, processor, type ProcessorState } from '../processor.ts';
import type { StoreAnswer, StoreCall, StoreState } from '../store-service.ts';
import type { Store } from '../store.ts';

export interface BackEnd extends Types {
  state: { store: StoreState; processor: ProcessorState };
  call: StoreCall | ChargeCall;
  answer: StoreAnswer | ChargeAnswer;
  notice: never;
}

export const backEndOf = ({ service: store }: Store): ServiceOf<BackEnd> => ({
  apply(both, call, origin) {
    if ('charge' in call) {
      const { state, answer } = processor.apply(both.processor, call, origin);
      return { state: state === both.processor ? both : { store: both.store, processor: state }, answer };
    }
    const { state, answer } = store.apply(both.store, call, origin);
    return { state: state === both.store ? both : { store: state, processor: both.processor }, answer };
  },
  expiresAt: (both) => store.expiresAt(both.store),
  expire: (both, now) => ({ state: { store: store.expire(both.store, now).state, processor: both.processor } }),
  hangUp: (both) => both,
});
