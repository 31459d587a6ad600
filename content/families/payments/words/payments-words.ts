/** The words of a payments kata, given those of its store. */
import type { KataWords } from '#content/words/kata-words.ts';
import { sameState, textIn } from '#content/words/reading.ts';
import { counted } from '#contract/text/counted.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { isAsked, isFailover, isRequest } from './calls.ts';
import { paymentsDiagram } from './diagram.ts';
import { paymentsTelling, type StoreTelling } from './events.ts';
import { paymentsSceneOf } from './scene.ts';
import { paymentsState } from './state.ts';
import { callHeads, callRowsOf, callTable } from './table.ts';

export const paymentsWords = (store: StoreTelling): KataWords => ({
  laneNoun: 'Lane',
  laneInText: (name) =>
    name.replace(/^Request /, 'request ').replace(/^(Store|Processor)$/, (noun) => `the ${noun.toLowerCase()}`),
  time: 'durations',
  recognises: ({ lanes }) => lanes?.at(-2) === store.lane,
  tell: (scene) => paymentsTelling(paymentsSceneOf(scene, store)),
  state: (scene) => paymentsState(paymentsSceneOf(scene, store)),
  table: (scene) => callTable(paymentsSceneOf(scene, store)),
  coverage: { 'Charges asked for': 'Charge calls', 'Failure modes tried': 'Failure modes tested' },
  folding: {
    isIdle: isSameCall,
    leastFolded: 8,
    inWords(run, { trace }) {
      const calls = run.filter(({ node }) => !isRequest(trace.lanes?.[node]));
      return counted(calls.length, 'more call of the same kind', 'more calls of the same kind');
    },
  },
  calls: { heads: callHeads, rows: (trace) => callRowsOf({ trace, store }), isCall: isAsked, alsoLists: isFailover },
  diagram: paymentsDiagram(store),
});

/**
 * Whether the event repeats the previous call or answer, as when a handler polls. Charges move money, so they never
 * fold.
 */
function isSameCall(event: TraceEvent, earlier: TraceEvent): boolean {
  const [type, asked] = [event.message?.type, event.sent?.[0]?.type];
  if (type === 'create' || asked === 'create' || event.kind !== earlier.kind) return false;
  // A state holds only the start of each value, and no expiry.
  if (textIn(event.ledger?.record, 'value') !== null) return false;
  return type === earlier.message?.type && asked === earlier.sent?.[0]?.type && sameState(event.state, earlier.state);
}
