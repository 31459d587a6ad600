/** Carries out calls: applies them to the store and the ledger, subject to the schedule's troubles. */
import type { Books } from './books.ts';
import type { Call, Outcome } from './history.ts';
import type { ChargeOutcome, ChargeRequest, Processor } from './processor.ts';
import type { Schedule, Trouble } from './schedule.ts';
import { type Store, Unreadable } from './store.ts';

/**
 * How the store treats a request that polls. `hurried` applies both slowdowns of durations.ts. `patient` holds the
 * second back while a row of the failure-mode table depends on the time. `fast` leaves out the first, and in a timed
 * schedule holds the second back for as long as the prompt promises.
 */
export type Pace = 'hurried' | 'patient' | 'fast';

export interface Deeds {
  schedule: Schedule;
  pace: Pace;
  store: Store;
  processor: Processor;
  books: Books;
  /** Whether a charge has succeeded yet. */
  charged: boolean;
  /** How many requests have arrived. */
  arrived: number;
}

const place = (call: Call): 'store' | 'charge' | 'sleep' =>
  call.name === 'create' ? 'charge' : call.name === 'sleep' ? 'sleep' : 'store';

/** The schedule's trouble of this kind for this particular call, if any. */
export function troubleWith<Kind extends Trouble['kind']>(
  { schedule }: Deeds,
  call: Call,
  kind: Kind,
): Extract<Trouble, { kind: Kind }> | undefined {
  const on = place(call);
  return schedule.troubles.find((one): one is Extract<Trouble, { kind: Kind }> => {
    if (one.kind !== kind || !('request' in one) || one.request !== call.request || one.nth !== call.nth) return false;
    if (one.kind === 'store-fails') return on === 'store';
    if (one.kind === 'charge-fails') return on === 'charge';
    return one.on === on;
  });
}

/** Applies a call now, and returns its outcome. */
export function carryOut(deeds: Deeds, call: Call, now: number): Outcome {
  const { deed } = call;
  if (deed instanceof Unreadable) return { kind: 'misused', words: deed.words };
  if (deed.name === 'sleep') return answered(undefined);
  if (deed.name === 'create') return chargeCard(deeds, call, deed.charge, now);
  const { store, books } = deeds;
  if (storeIsDown(deeds) || troubleWith(deeds, call, 'store-fails')) {
    call.faulted = true;
    books.effect(call, now, store, 'STORE_UNAVAILABLE');
    return { kind: 'failed', code: 'STORE_UNAVAILABLE' };
  }
  switch (deed.name) {
    case 'insert': {
      const inserted = store.insert(deed.key, deed.record, deed.ttlMs, now);
      books.effect(call, now, store, null);
      if (inserted) books.inserted(call, deed.key, now);
      if (inserted) books.wrote(call, null, store.get(deed.key, now));
      return answered(inserted);
    }
    case 'get': {
      const entry = store.get(deed.key, now);
      books.effect(call, now, store, null);
      return { kind: 'answered', value: `{"value":${entry?.text ?? 'null'}}` };
    }
    case 'update': {
      const before = store.get(deed.key, now);
      const updated = store.update(deed.key, deed.changes, deed.expected, now);
      if (updated instanceof Unreadable) return { kind: 'misused', words: updated.words };
      books.effect(call, now, store, null);
      if (updated) books.wrote(call, before, store.get(deed.key, now));
      return answered(updated);
    }
    case 'delete': {
      const before = store.get(deed.key, now);
      store.delete(deed.key);
      books.effect(call, now, store, null);
      books.deleted(call, before, now);
      return answered(undefined);
    }
  }
}

function chargeCard(deeds: Deeds, call: Call, charge: ChargeRequest, now: number): Outcome {
  const { processor, books, store } = deeds;
  const trouble = troubleWith(deeds, call, 'charge-fails');
  const before = processor.ledger.length;
  const carriedOut = (): ChargeOutcome => {
    const outcome = processor.charge(charge, call.request, now);
    if (processor.ledger.length > before) call.moved = processor.ledger.at(-1)!;
    return outcome;
  };
  const failed = (code: string): Outcome => {
    call.faulted = true;
    books.effect(call, now, store, code);
    return { kind: 'failed', code };
  };
  if (chargesFail(deeds, 'charges-down')) return failed('CHARGE_UNAVAILABLE');
  if (chargesFail(deeds, 'charges-unheard')) {
    carriedOut();
    return failed('CHARGE_TIMEOUT');
  }
  if (trouble?.code === 'CHARGE_UNAVAILABLE') return failed(trouble.code);
  if (trouble?.code === 'CHARGE_TIMEOUT') {
    if (trouble.applied) carriedOut();
    return failed(trouble.code);
  }
  const outcome = trouble?.code === 'CARD_DECLINED' ? processor.decline(charge, call.request, now) : carriedOut();
  if (outcome.kind === 'refused') {
    books.effect(call, now, store, outcome.code);
    return { kind: 'failed', code: outcome.code };
  }
  deeds.charged = true;
  books.effect(call, now, store, null);
  return answered(outcome.charge);
}

const storeIsDown = ({ schedule, arrived, charged }: Deeds): boolean =>
  schedule.troubles.some(
    (one) => one.kind === 'store-down' && arrived <= one.until && (one.from === 'start' || charged),
  );

/** Whether every charge currently fails in the given way. */
const chargesFail = ({ schedule, arrived }: Deeds, how: 'charges-down' | 'charges-unheard'): boolean =>
  schedule.troubles.some((one) => one.kind === how && arrived <= one.until);

const answered = (value: unknown): Outcome => ({ kind: 'answered', value: JSON.stringify({ value }) });
