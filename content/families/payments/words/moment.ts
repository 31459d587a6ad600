/** One event, with the context that its words need. */
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { isFailover, moneyAsked } from './calls.ts';
import { inMoney, type Money, moneyOf } from './money.ts';
import type { PaymentsScene } from './scene.ts';

export interface PaymentMoment {
  scene: PaymentsScene;
  index: number;
  event: TraceEvent;
  /** The other event that the sentence is about; null if there is none. */
  other: { index: number; event: TraceEvent } | null;
}

export function momentAt(scene: PaymentsScene, index: number): PaymentMoment {
  const { trace, causes } = scene;
  // A sentence may open with a failover, which is only the setting.
  const other = causes.find((cause) => cause !== index && trace.events[cause] && !isFailover(trace.events[cause]));
  return {
    scene,
    index,
    event: trace.events[index]!,
    other: other === undefined ? null : { index: other, event: trace.events[other]! },
  };
}

/** The amount that the request ordered; null for the store and the processor. */
export const orderedBy = ({ state }: TraceEvent): Money | null => moneyOf(state.amount);

/** The charge that the event asks for; null if it asks for none. */
export function chargeAsked({ sent = [] }: TraceEvent): { money: Money | null } | null {
  const create = sent.find(({ type }) => type === 'create');
  return create ? { money: moneyAsked(create) } : null;
}

/** "charges 19.99 EUR". */
export function chargesInWords(event: TraceEvent): string {
  const money = chargeAsked(event)?.money;
  return money ? `charges ${inMoney(money)}` : 'charges';
}

export const letterOf = ({ scene }: PaymentMoment, { node }: TraceEvent): string => scene.names.short(node);
