/** Carries out calls: applies them to the world's store and processor, subject to the schedule's troubles. */
import type { World } from '#grader/sim/service/world.ts';
import { Unreadable } from '../arguments.ts';
import { placeOf } from '../book-entries.ts';
import { entryOf } from '../entries.ts';
import type { ChargeAnswer, ChargeRequest } from '../processor.ts';
import type { Call } from '../runs.ts';
import { type ChargeFailure, type Schedule, targetOf, type Trouble } from '../schedule.ts';
import { type Outcome, resolvesTo, type StoreAnswer, type StoreCall } from '../store-service.ts';
import type { Store } from '../store.ts';
import type { BackEnd } from './back-end.ts';
import type { Books } from './books.ts';

/**
 * How the store treats a request that polls. `hurried` applies both slowdowns of durations.ts. `patient` holds the
 * second back while a row of the failure-mode table depends on the time. `fast` leaves out the first, and in a timed
 * wait holds the second back for as long as the prompt promises.
 */
export type Pace = 'hurried' | 'patient' | 'fast';

export interface Deeds {
  schedule: Schedule;
  pace: Pace;
  store: Store;
  world: World<BackEnd>;
  books: Books;
  /** Whether a charge has succeeded yet. */
  charged: boolean;
}

/** The schedule's trouble of this kind for this particular call, if any. */
export function troubleWith<Kind extends Trouble['kind']>(
  { schedule }: Deeds,
  call: Call,
  kind: Kind,
): Extract<Trouble, { kind: Kind }> | undefined {
  for (let index = 0; index < schedule.troubles.length; index++) {
    const one = schedule.troubles[index]!;
    if (one.kind !== kind || !('request' in one) || one.request !== call.request || one.nth !== call.nth) continue;
    if (targetOf(one) === placeOf(call)) return one as Extract<Trouble, { kind: Kind }>;
  }
  return undefined;
}

const woken = resolvesTo();

/** Applies a call now, and returns its outcome. */
export function carryOut(deeds: Deeds, call: Call): Outcome {
  const { deed } = call;
  if (typeof deed === 'number') return woken;
  if (deed instanceof Unreadable) return { kind: 'misused', words: deed.words };
  const outcome = 'key' in deed ? askStore(deeds, call, deed) : chargeCard(deeds, call, deed);
  if (outcome.kind === 'misused') return outcome;
  const { store, books } = deeds;
  books.effect(call, outcome.kind === 'failed' ? outcome.code : null);
  const failover = store.failover && !books.history.loss && troubleWith(deeds, call, 'failover');
  if (failover) failOver(deeds, failover.writes);
  return outcome;
}

/** Undoes up to that many of the latest writes, in a store that has failovers. */
export function failOver({ store, world, books }: Deeds, writes: number): void {
  const { undone } = world.apply(store.failover!(writes)) as StoreAnswer;
  if (undone) books.failover(undone);
}

function askStore(deeds: Deeds, call: Call, asked: StoreCall): Outcome {
  const { store, world } = deeds;
  const trouble = outageOf(deeds) ?? troubleWith(deeds, call, 'store-fails');
  const code = trouble ? store.failure(call.name, trouble.how) : null;
  if (code !== null && trouble!.how !== 'unheard') return faulted(call, code);
  call.before = entryOf(world.state.store.entries, asked.key);
  const { outcome, refused = false, stale = call.before } = world.apply(asked, call.request) as StoreAnswer;
  call.after = entryOf(world.state.store.entries, asked.key);
  call.seen = stale;
  call.refused = refused;
  call.wrote = call.after !== call.before;
  // The handler hears that a write failed, although its first attempt succeeded.
  call.faulted = refused && call.repeats?.wrote === true;
  return code === null ? outcome : unheard(call, code);
}

function chargeCard(deeds: Deeds, call: Call, charge: ChargeRequest): Outcome {
  const trouble = chargeTroubleOf(deeds, call);
  const declines = trouble?.code === 'CARD_DECLINED';
  if (trouble && !declines && !(trouble.code === 'CHARGE_TIMEOUT' && trouble.applied))
    return faulted(call, trouble.code);
  const { decision, moved } = deeds.world.apply({ charge, declines }, call.request) as ChargeAnswer;
  call.moved = moved;
  if (trouble && !declines) return unheard(call, trouble.code);
  if (decision.kind === 'refused') return { kind: 'failed', code: decision.code };
  deeds.charged = true;
  return resolvesTo(decision.charge);
}

function faulted(call: Call, code: string): Outcome {
  call.faulted = true;
  return { kind: 'failed', code };
}

function unheard(call: Call, code: string): Outcome {
  call.answerLost = true;
  return faulted(call, code);
}

/** Whether a trouble that ends with some request's arrival still lasts. */
const lasts = ({ until }: { until: number }, { world }: Deeds): boolean => world.processes.length <= until;

function outageOf(deeds: Deeds): (Trouble & { kind: 'store-down' }) | undefined {
  for (const one of deeds.schedule.troubles)
    if (one.kind === 'store-down' && lasts(one, deeds) && (one.from === 'start' || deeds.charged)) return one;
  return undefined;
}

function chargeTroubleOf(deeds: Deeds, call: Call): { code: ChargeFailure; applied: boolean } | undefined {
  const all = (kind: 'charges-down' | 'charges-unheard'): boolean =>
    deeds.schedule.troubles.some((one) => one.kind === kind && lasts(one, deeds));
  if (all('charges-down')) return { code: 'CHARGE_UNAVAILABLE', applied: false };
  return all('charges-unheard') ? { code: 'CHARGE_TIMEOUT', applied: true } : troubleWith(deeds, call, 'charge-fails');
}
