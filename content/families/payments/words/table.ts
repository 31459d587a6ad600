/** A payment's table of events: when each call took effect, who made it and what the answer was. */
import type { CallRow } from '#content/words/kata-words.ts';
import type { TraceTable } from '#content/words/tables.ts';
import type { TraceMessage } from '#contract/verdict/trace.ts';
import { isFailover, callWords, failureOf, isAsked, resultInWords } from './calls.ts';
import { paymentsTelling, type StoreTelling } from './events.ts';
import type { PaymentsScene } from './scene.ts';
import type { OnStore } from './store-words.ts';

export function callTable(scene: PaymentsScene<StoreTelling>): TraceTable {
  const [when, caller, what, result] = callHeads;
  return {
    layout: 'wrapping',
    columns: [
      { head: when, kind: 'number' },
      { head: caller },
      { head: what, cites: true },
      { head: result, kind: 'code' },
    ],
    rows: rowsOf(scene).map(({ event, at, from, call, detail, answer, remark }) => ({
      event,
      cells: [
        { text: String(Math.round(at * 10) / 10) },
        { text: from },
        { text: call, below: detail },
        { text: answer, below: remark },
      ],
    })),
  };
}

/** Every call and failover, plus any other event that the sentence cites, so that each of its numbers has a row. */
function rowsOf(scene: PaymentsScene<StoreTelling>): CallRow[] {
  const { trace, names } = scene;
  const calls = callRowsOf(scene);
  const listed = new Set(calls.map(({ event }) => event));
  const telling = paymentsTelling(scene);
  const failovers = trace.events.flatMap((event, index) => (isFailover(event) ? [index] : []));
  const others = [...new Set([...scene.cited, ...failovers])].flatMap((event) => {
    const cited = trace.events[event];
    if (!cited || listed.has(event)) return [];
    const { action, outcome } = telling.event(event);
    return [{ event, at: cited.at, from: names.short(cited.node), call: action, answer: outcome }];
  });
  return [...calls, ...others].sort((a, b) => a.event - b.event);
}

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
