/** Finds the charges that moved money, from the judge's ledger or else from the processor's count and its calls. */
import { inLine, member, numberIn, textIn } from '#content/words/reading.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { isError, moneyAsked, resultOf } from './calls.ts';
import { type Money, moneyFrom } from './money.ts';

export interface Move {
  /** The event in which it moved, by index. */
  event: number;
  at: number;
  /** "ch_1"; empty if no answer named the charge. */
  charge: string;
  money: Money | null;
  /** The request that asked for it: "A". */
  by: string;
  /** The Idempotency-Key of that request. */
  key: string;
}

export function movesOf({ events, lanes = [] }: Trace): readonly Move[] {
  const processor = lanes.indexOf('Processor');
  const keys = new Map<number, string>();
  const moves: Move[] = [];
  let count = 0;
  events.forEach((event, index) => {
    if (event.kind === 'start') keys.set(event.node, textIn(event.state, 'key') ?? '');
    if (event.node !== processor || !event.message) return;
    const moved = numberIn(event.state, 'money moved') ?? count;
    const told = event.ledger?.moved;
    if (told !== undefined || moved > count) moves.push(moveIn(event, index, told, lanes, keys));
    count = moved;
  });
  return moves;
}

function moveIn(
  event: TraceEvent,
  index: number,
  told: unknown,
  lanes: readonly string[],
  keys: ReadonlyMap<number, string>,
): Move {
  const message = event.message!;
  const answer = event.sent?.[0];
  return {
    event: index,
    at: event.at,
    charge: inLine(textIn(told, 'charge') ?? (answer && !isError(answer) ? resultOf(answer) : ''), 12),
    money: moneyFrom(member(told, 'amount')) ?? moneyAsked(message),
    by: textIn(told, 'for') ?? lanes[message.from]?.split(' ').at(-1) ?? '',
    key: textIn(told, 'key') ?? keys.get(message.from) ?? '',
  };
}
