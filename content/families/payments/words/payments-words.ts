/** The words of a payments kata, given those of its store. */
import type { KataWords } from '#content/words/kata-words.ts';
import { isAsked, isFailover } from './calls.ts';
import { paymentsDiagram } from './diagram.ts';
import { paymentsTelling, type StoreTelling } from './events.ts';
import { paymentsPolling } from './polling.ts';
import { paymentsSceneOf } from './scene.ts';
import { paymentsState } from './state.ts';
import { callHeads, callRowsOf, callTable } from './table.ts';

export const paymentsWords = (store: StoreTelling): KataWords => ({
  laneNoun: 'Participant',
  laneInText: (name) =>
    name.replace(/^Request /, 'request ').replace(/^(Store|Processor)$/, (noun) => `the ${noun.toLowerCase()}`),
  time: 'durations',
  recognises: ({ lanes }) => lanes?.at(-2) === store.lane,
  tell: (scene) => paymentsTelling(paymentsSceneOf(scene, store)),
  state: (scene) => paymentsState(paymentsSceneOf(scene, store)),
  table: (scene) => callTable(paymentsSceneOf(scene, store)),
  coverage: { 'Charges asked for': 'Charge calls', 'Failure modes tried': 'Failure modes tested' },
  polling: paymentsPolling,
  calls: { heads: callHeads, rows: (trace) => callRowsOf({ trace, store }), isCall: isAsked, alsoLists: isFailover },
  diagram: paymentsDiagram(store),
});
