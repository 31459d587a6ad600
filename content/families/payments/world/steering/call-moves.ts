/** The calls in flight, and what the contract allows to happen to each. */
import { letterFor } from '#grader/kit/world/steering.ts';
import type { Pending } from '../play/agenda.ts';
import { processor } from '../processor.ts';
import type { Call } from '../runs.ts';
import { type ChargeFailure, letter, type Trouble } from '../schedule.ts';
import type { StoreCall } from '../store-service.ts';
import { callName } from './call-words.ts';
import { askingAt, type PaymentsGame, isSleep, type Move, stepWith, storeWouldAnswer } from './game.ts';
import { nextMoment } from './time.ts';

/** A read that misses that many of the latest writes, if its store allows it to. */
export interface LaggingRead extends StoreCall {
  behind: number;
}

interface Fate extends Omit<Move, 'make'> {
  trouble?: Trouble;
  behind?: number;
}

/** A handler that awaits nothing may have thousands of calls in flight. The later ones wait for their turn. */
const flightsMax = 12;

export function callMoves(game: PaymentsGame): { call: Call; letter: string; offers: Move[] }[] {
  const flying = game.servers.pending.filter((one) => !isSleep(one)).slice(0, flightsMax);
  return flying.map((pending) => {
    const { call } = pending;
    const name = game.letters.get(call) ?? freeLetter(game, call, flying);
    game.letters.set(call, name);
    const offers = fatesOf(game, call).map(({ trouble, behind = 0, ...fate }): Move => ({
      ...fate,
      move: `${fate.move} ${name}`,
      make() {
        if (call.verb === 'read' && call.storeKey !== null) call.parsed = lagging(call, behind);
        return stepWith(game, pending, ...(trouble ? [trouble] : []));
      },
    }));
    return { call, letter: name, offers };
  });
}

/** Its request's letter, with a number if another call or a key of the page has that. */
function freeLetter({ letters }: PaymentsGame, { request }: Call, flying: readonly Pending[]): string {
  const own = letter(request);
  for (let nth = 1; ; nth++) {
    const name = nth === 1 && letterFor(request, new Set()) === own ? own : `${own}${nth}`;
    if (!flying.some(({ call }) => letters.get(call) === name)) return name;
  }
}

const lagging = ({ parsed }: Call, behind: number): LaggingRead => ({ ...(parsed as StoreCall), behind });

function fatesOf(game: PaymentsGame, call: Call): Fate[] {
  const effect = { move: 'effect', label: 'Take effect', key: 'Enter', told: `Let ${callName(call)} take effect` };
  if (call.charge) return [effect, ...chargeFaults(game, call)];
  return call.storeKey === null ? [effect] : [effect, ...storeFaults(game, call)];
}

const fail = (call: Call, trouble: Trouble): Fate => ({
  move: 'fail',
  label: 'Fail, no effect',
  key: 'X',
  told: `Fail ${callName(call)}`,
  trouble,
});
const lose = (call: Call, trouble: Trouble): Fate => ({
  move: 'lose',
  label: `${call.charge ? 'Charge' : 'Write'}, no answer`,
  key: 'L',
  told: `Lose the answer to ${callName(call)}`,
  trouble,
});

function* chargeFaults(game: PaymentsGame, call: Call): Generator<Fate> {
  const { request, nth, charge } = call;
  const failing = (code: ChargeFailure, applied = false): Trouble => ({
    kind: 'charge-fails',
    request,
    nth,
    code,
    applied,
  });
  yield fail(call, failing('CHARGE_UNAVAILABLE'));
  yield lose(call, failing('CHARGE_TIMEOUT', true));
  // The processor never changes its mind about a key that it knows.
  const { state } = game.context.world;
  if (processor.apply(state.processor, { charge: charge!, declines: false }, askingAt(nextMoment(game))).answer.moved)
    yield {
      move: 'decline',
      label: 'Decline the card',
      told: `Decline ${callName(call)}`,
      trouble: failing('CARD_DECLINED'),
    };
  if (!game.isLevel)
    yield {
      move: 'time-out',
      label: 'Time out, no charge',
      told: `Time out ${callName(call)}`,
      trouble: failing('CHARGE_TIMEOUT'),
    };
}

function* storeFaults(game: PaymentsGame, call: Call): Generator<Fate> {
  const { store } = game.context;
  const { request, nth, name, verb, repeats } = call;
  const failing = { kind: 'store-fails', request, nth } as const;
  const its = callName(call);
  yield fail(call, failing);
  // The ideal table promises that a call that fails has no effect.
  if (store.readable) return;
  if (verb !== 'read') yield lose(call, { ...failing, how: 'unheard' });
  // An overloaded store says that nothing happened, which is untrue after a first attempt.
  if (repeats) return;
  if (store.failure(name, 'turned-away') !== null)
    yield {
      move: 'refuse',
      label: 'Refuse as overloaded',
      told: `Refuse ${its}`,
      trouble: { ...failing, how: 'turned-away' },
    };
  if (verb !== 'read' && store.troubles.includes('sent-twice'))
    yield {
      move: 'twice',
      label: 'Send twice',
      key: '+',
      told: `Send ${its} twice`,
      trouble: { kind: 'sent-twice', request, nth, ms: 0 },
    };
  if (verb !== 'read') return;
  const [last, oldest] = [1, Infinity].map(
    (behind) => storeWouldAnswer(game, lagging(call, behind), nextMoment(game)).stale,
  );
  if (last !== undefined)
    yield { move: 'stale', label: 'Miss the last write', told: `Let ${its} miss the last write`, behind: 1 };
  if (oldest !== undefined && oldest !== last)
    yield {
      move: 'stalest',
      label: 'Miss all recent writes',
      told: `Let ${its} miss all recent writes`,
      behind: Infinity,
    };
}
