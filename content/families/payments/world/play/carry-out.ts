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

export interface PlayContext {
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
  { schedule }: PlayContext,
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
export function carryOut(context: PlayContext, call: Call): Outcome {
  const { parsed } = call;
  if (typeof parsed === 'number') return woken;
  if (parsed instanceof Unreadable) return { kind: 'misused', words: parsed.words };
  const outcome = 'key' in parsed ? askStore(context, call, parsed) : chargeCard(context, call, parsed);
  if (outcome.kind === 'misused') return outcome;
  const { store, books } = context;
  books.effect(call, outcome.kind === 'failed' ? outcome.code : null);
  const failover = store.failover && !books.history.loss && troubleWith(context, call, 'failover');
  if (failover) failOver(context, failover.writes);
  return outcome;
}

/** Undoes up to that many of the latest writes, in a store that has failovers. */
export function failOver({ store, world, books }: PlayContext, writes: number): void {
  const { undone } = world.apply(store.failover!(writes)) as StoreAnswer;
  if (undone) books.failover(undone);
}

function askStore(context: PlayContext, call: Call, asked: StoreCall): Outcome {
  const { store, world } = context;
  const trouble = outageOf(context) ?? troubleWith(context, call, 'store-fails');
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

function chargeCard(context: PlayContext, call: Call, charge: ChargeRequest): Outcome {
  const trouble = chargeTroubleOf(context, call);
  const declines = trouble?.code === 'CARD_DECLINED';
  if (trouble && !declines && !(trouble.code === 'CHARGE_TIMEOUT' && trouble.applied))
    return faulted(call, trouble.code);
  const { decision, moved } = context.world.apply({ charge, declines }, call.request) as ChargeAnswer;
  call.moved = moved;
  if (trouble && !declines) return unheard(call, trouble.code);
  if (decision.kind === 'refused') return { kind: 'failed', code: decision.code };
  context.charged = true;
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
const lasts = ({ until }: { until: number }, { world }: PlayContext): boolean => world.processes.length <= until;

function outageOf(context: PlayContext): (Trouble & { kind: 'store-down' }) | undefined {
  for (const one of context.schedule.troubles)
    if (one.kind === 'store-down' && lasts(one, context) && (one.from === 'start' || context.charged)) return one;
  return undefined;
}

function chargeTroubleOf(context: PlayContext, call: Call): { code: ChargeFailure; applied: boolean } | undefined {
  const all = (kind: 'charges-down' | 'charges-unheard'): boolean =>
    context.schedule.troubles.some((one) => one.kind === kind && lasts(one, context));
  if (all('charges-down')) return { code: 'CHARGE_UNAVAILABLE', applied: false };
  return all('charges-unheard')
    ? { code: 'CHARGE_TIMEOUT', applied: true }
    : troubleWith(context, call, 'charge-fails');
}
