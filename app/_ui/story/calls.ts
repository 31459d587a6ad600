/** Kata 3 as a table: one row per call, at the moment in which it takes effect. */
import type { Trace } from '../../../contract/trace.ts';
import { askInWords, isAsked, resultOf } from './payments/calls.ts';

export interface CallRow {
  /** Index of the event at the store or the processor. */
  event: number;
  /** Milliseconds of the trace. */
  at: number;
  /** The request that called: "A". */
  from: string;
  /** "insert claim", "create 19.99 EUR". */
  call: string;
  /** "true", "ch_1", "STORE_UNAVAILABLE"; "unheard" where the handler was killed before it came. */
  answer: string;
}

export function callRowsOf(trace: Trace): CallRow[] {
  const { lanes = [], events } = trace;
  return events.flatMap(({ at, kind, message, sent }, event) => {
    if (kind !== 'receive' || !message || !isAsked(trace, message)) return [];
    const answer = sent?.[0];
    const from = lanes[message.from]!.split(' ').at(-1)!;
    return [{ event, at, from, call: askInWords(message), answer: answer ? resultOf(answer) : 'not received' }];
  });
}
