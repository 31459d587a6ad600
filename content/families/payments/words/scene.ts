/** What the payment words need to know about the whole trace, and about one event in it. */
import { textIn } from '#content/words/reading.ts';
import type { Scene } from '#content/words/scene.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { isError, isFailover, moneyAsked } from './calls.ts';
import { inMoney, moneyOf, type Money } from './money.ts';
import { movesOf, type Move } from './moves.ts';
import type { Write } from './records.ts';
import type { StoreWords } from './store-words.ts';

export interface PaymentsScene<Store = StoreWords> extends Scene {
  store: Store;
  /** The events in which requests arrive. */
  starts: readonly number[];
  /** The processor's lane. */
  processor: number;
  moves: readonly Move[];
  moveAt: ReadonlyMap<number, Move>;
  writes: readonly Write[];
  /** The writes that calls made. */
  writeAt: ReadonlyMap<number, Write>;
  /** The message ids of charges made by a request that held no claim at the time. */
  unclaimed: ReadonlySet<number>;
  /**
   * Why the processor treated a repeated charge as a new one, by message id: it had no downstream key, or a new one.
   */
  unrecognised: ReadonlyMap<number, 'no' | 'new'>;
}

export function paymentsSceneOf<Store extends StoreWords>(scene: Scene, store: Store): PaymentsScene<Store> {
  const moves = movesOf(scene.trace);
  const writes = store.writes(scene.trace);
  return {
    ...scene,
    store,
    writes,
    starts: scene.trace.events.flatMap(({ kind }, index) => (kind === 'start' ? [index] : [])),
    processor: scene.trace.lanes?.indexOf('Processor') ?? -1,
    moves,
    moveAt: new Map(moves.map((move) => [move.event, move])),
    writeAt: new Map(
      writes.filter(({ event }) => scene.trace.events[event]!.message).map((write) => [write.event, write]),
    ),
    unclaimed: needsClaims(scene) ? store.unclaimed(scene.trace) : new Set(),
    unrecognised: unrecognisedCharges(scene.trace, moves),
  };
}

/** A claim makes no difference while requests take turns and nothing fails, and a lesson brings it only after those. */
function needsClaims({ trace: { events }, rule }: Scene): boolean {
  const running = new Set<number>();
  for (const { node, kind, state, message } of events) {
    if (kind === 'start') running.add(node);
    if (running.size > 1 || (running.has(node) && message && isError(message))) return true;
    if (typeof state.answer === 'number') running.delete(node);
  }
  return rule === 'charged-with-a-claim';
}

function unrecognisedCharges({ events }: Trace, moves: readonly Move[]): ReadonlyMap<number, 'no' | 'new'> {
  const firstKeys = new Map<string, string | null>();
  const found = new Map<number, 'no' | 'new'>();
  for (const { event, key } of moves) {
    const { id, body } = events[event]!.message!;
    const downstream = textIn(body, 'idempotencyKey');
    if (!firstKeys.has(key)) firstKeys.set(key, downstream);
    else if (downstream === null) found.set(id, 'no');
    else if (downstream !== firstKeys.get(key)) found.set(id, 'new');
  }
  return found;
}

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
