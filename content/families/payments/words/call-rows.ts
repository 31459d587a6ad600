/** Lists a trace's calls, each at the moment it takes effect. */
import type { TraceMessage } from '#contract/verdict/trace.ts';
import type { CallRow } from '#content/words/kata-words.ts';
import { callWords, failureOf, isAsked, resultInWords } from './calls.ts';
import type { OnStore } from './store-words.ts';

export const callHeads = ['ms', 'From', 'Call', 'Result'] as const;

export function callRowsOf(on: OnStore): CallRow[] {
  const { trace, store } = on;
  return trace.events.flatMap((one, event) => {
    const { at, kind, message, sent } = one;
    if (kind !== 'receive' || !message || !isAsked(trace, message)) return [];
    const from = trace.lanes![message.from]!.split(' ').at(-1)!;
    const { listed: call, detail } = callWords(on, message);
    const answer = sent?.[0] ? resultInCell(on, sent[0]) : 'not received';
    return [{ event, at, from, call, detail, answer, remark: store.remarks?.(one).join(', ') }];
  });
}

/** An exception's name is too long for a cell, and has no underscore to break at. */
const resultInCell = (on: OnStore, answer: TraceMessage): string =>
  answer.type?.endsWith('Exception') ? failureOf(on, answer).label : resultInWords(on, answer);
