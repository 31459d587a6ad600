/** The words of the logical clocks kata. */
import type { KataWords } from '#content/words/kata-words.ts';
import { isUnreceived } from '#content/words/passages.ts';
import { counted } from '#contract/text/counted.ts';
import { table, tableNote } from './corrupted.ts';
import { clocksTelling } from './events.ts';
import { clocksState } from './state.ts';

export const words: KataWords = {
  laneNoun: 'Process',
  // If the judge could not read a single clock, the states are empty or say why.
  recognises: ({ events }) =>
    events.some(({ state }) => 'lamport' in state || 'vector' in state || 'unreadable' in state) ||
    events.every(({ state }) => Object.keys(state).length === 0),
  tell: clocksTelling,
  state: clocksState,
  tabledFields: ['lamport', 'vector'],
  table,
  tableNote,
  coverage: { 'Pairs whose stamps deny their order': 'Pairs whose stamps contradict their order' },
  folding: {
    // An event with a ledger has a wrong clock, so it keeps its line.
    isIdle: ({ kind, ledger }, earlier) => kind === 'local' && earlier.kind === 'local' && ledger === undefined,
    leastFolded: 12,
    inWords: (run) => counted(run.length, 'local event'),
  },
  diagram: {
    // These clocks explain what became of a message.
    explains: (event, isMeanwhile) => isUnreceived(event) || isMeanwhile(),
    showsCausality: true,
  },
};
