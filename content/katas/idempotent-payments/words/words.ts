/** The words of the idempotent payments kata. */
import { counted } from '../../../../contract/text/counted.ts';
import type { TraceEvent } from '../../../../contract/trace.ts';
import type { KataWords } from '../../../words/kata-words.ts';
import { sameState } from '../../../words/reading.ts';
import { callHeads, callRowsOf } from './call-rows.ts';
import { isAsked, isRequest } from './calls.ts';
import { paymentsDiagram } from './diagram.ts';
import { isOfSource, sourceWords } from './source.ts';
import { paymentsState } from './state.ts';
import { callTable } from './table.ts';
import { paymentsTelling } from './telling.ts';

export const words: KataWords = {
  laneNoun: 'Lane',
  laneInText: (name) => (isRequest(name) ? name.replace('Request', 'request') : `the ${name.toLowerCase()}`),
  time: 'durations',
  // An election names its lanes too, and ends them with its fenced resource.
  recognises: (trace) => (trace.lanes !== undefined && trace.lanes.at(-1) !== 'Resource') || isOfSource(trace),
  variantFor: (trace) => (isOfSource(trace) ? sourceWords : undefined),
  tell: paymentsTelling,
  state: paymentsState,
  table: callTable,
  coverage: { 'Charges asked for': 'Charge calls', 'Failure modes tried': 'Failure modes tested' },
  folding: {
    isIdle: isSameCall,
    leastFolded: 8,
    inWords(run, { trace }) {
      const calls = run.filter(({ node }) => !isRequest(trace.lanes?.[node]));
      return counted(calls.length, 'more call of the same kind', 'more calls of the same kind');
    },
  },
  calls: { heads: callHeads, rows: callRowsOf, isCall: isAsked },
  diagram: paymentsDiagram,
};

/**
 * Whether the event repeats the previous call or answer, as when a handler polls. Charges move money, so they never
 * fold.
 */
function isSameCall(event: TraceEvent, earlier: TraceEvent): boolean {
  const [type, asked] = [event.message?.type, event.sent?.[0]?.type];
  if (type === 'create' || asked === 'create' || event.kind !== earlier.kind) return false;
  return type === earlier.message?.type && asked === earlier.sent?.[0]?.type && sameState(event.state, earlier.state);
}
