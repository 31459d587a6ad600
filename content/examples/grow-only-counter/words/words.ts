/** What the diagram and the verdict call things in this kata. Every member left out keeps its generic wording. */
import type { KataWords } from '#content/words/kata-words.ts';

export const words: KataWords = {
  laneNoun: 'Replica',
  // For a trace that arrives without its kata's slug, such as an imported file.
  recognises: ({ events }) => events.some(({ state }) => 'counts' in state),
  tableNote: () => 'Each replica keeps one count per replica, and its value is their sum.',
};
