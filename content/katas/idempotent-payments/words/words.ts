/** The words of the idempotent payments kata. */
import { paymentsWords } from '#content/families/payments/words/payments-words.ts';
import type { KataWords } from '#content/words/kata-words.ts';
import { isOfSource, sourceWords } from './source.ts';
import { store } from './store.ts';

export const words: KataWords = {
  ...paymentsWords(store),
  // An election names its lanes too, and ends them with its fenced resource.
  recognises: (trace) => (trace.lanes !== undefined && trace.lanes.at(-1) !== 'Resource') || isOfSource(trace),
  variantFor: (trace) => (isOfSource(trace) ? sourceWords : undefined),
};
