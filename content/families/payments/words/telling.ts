/** Words for the events, messages and broken rules of a payments trace. */
import type { TraceMessage } from '#contract/verdict/trace.ts';
import type { Breaches } from '#content/words/breach.ts';
import type { EventWords, KataTelling } from '#content/words/telling.ts';
import { brokenAnswers } from './broken-answers.ts';
import { brokenCalls } from './broken-calls.ts';
import { isRequest, paymentMessage } from './calls.ts';
import { momentAt, type PaymentMoment } from './moment.ts';
import { processorEvent } from './processor-events.ts';
import { requestEvent } from './request-events.ts';
import type { PaymentsScene } from './scene.ts';
import type { StoreWords } from './store-words.ts';

/** A store's words, with those that need the whole scene. */
export interface StoreTelling extends StoreWords {
  /** Words for an event on its lane. */
  event(scene: PaymentsScene, index: number): EventWords;
  /** Notes below the tables, beyond those that every store has. */
  notes?(scene: PaymentsScene, index: number): string[];
  /** Labels for its own rules, and for shared rules whose label depends on the store. */
  breaches: Breaches<PaymentMoment>;
}

export function paymentsTelling(scene: PaymentsScene<StoreTelling>): KataTelling {
  const { trace, store } = scene;
  const breaches = { ...brokenAnswers, ...brokenCalls, ...store.breaches };
  return {
    event(index: number): EventWords {
      const { node, message } = trace.events[index]!;
      const lane = trace.lanes?.[node];
      if (isRequest(lane)) return requestEvent(scene, index);
      return lane === 'Processor' && message ? processorEvent(scene, index, message) : store.event(scene, index);
    },
    message: (message: TraceMessage) => paymentMessage(scene, message),
    breach: (rule, index) => (Object.hasOwn(breaches, rule) ? breaches[rule]!(momentAt(scene, index)) : null),
  };
}
