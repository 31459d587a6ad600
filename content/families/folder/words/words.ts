/** The words of every kata in a folder. They know no kata: the trace's notes name its operations and outputs. */
import type { KataWords } from '#content/words/kata-words.ts';
import { eventsByLane, latestUpTo } from '#content/words/lanes.ts';
import { isNodeFault } from '#contract/verdict/faults.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { lateAfterMs } from './delays.ts';
import { tell } from './events.ts';
import { contentsText, typeText } from './messages.ts';
import { isRepeat, leastFolded, repeatsInWords } from './repeats.ts';
import { requestsOf } from './requests.ts';
import { clientsState } from './state.ts';
import { clientsTable, clientsTableNote } from './table.ts';
import { turnLetter } from './turns.ts';
import { unbroken } from './values.ts';

export const words: KataWords = {
  laneNoun: 'Node',
  time: 'milliseconds',
  turnLetter,
  tell,
  unseenCauses: beforeDeadline,
  isMinor({ trace }, index) {
    const { kind, sent = [], ledger = {} } = trace.events[index]!;
    return kind === 'start' && sent.length + Object.keys(ledger).length === 0;
  },
  state: clientsState,
  inFlight: (_, message) => ({ what: typeText(message) || 'message', contents: unbroken(contentsText(message, 120)) }),
  table: clientsTable,
  tableNote: clientsTableNote,
  folding: {
    isIdle: (event, _, trace) => isRepeat(trace, event),
    leastFolded,
    inWords: ({ length }) => repeatsInWords(length),
    inEveryDiagram: true,
  },
  endsAtViolation: true,
  diagram: {
    // Messages reach the last lane from one side only, and leave no room there for what it outputs.
    wordyLane: ({ nodes, events }) => (nodes === 3 && events.some(({ ledger }) => ledger?.outputs) ? 2 : -1),
    lateAfter: lateAfterMs,
    blamesUndelivered: true,
    requests: requestsOf,
    explains: ({ kind, ledger = {} }) => isNodeFault(kind) || Object.keys(ledger).length > 0,
    labelsEveryEvent: true,
    hasShortMessages: true,
    numberedNouns: ['node'],
    hasLongOutcomes: true,
    legend: { restart: 'restart' },
  },
};

/** A deadline is missed because of something that did not happen, so the cause may be on any lane. */
function beforeDeadline(trace: Trace, index: number): number[] {
  if (trace.events[index]!.ledger?.deadline !== true) return [];
  return eventsByLane(trace)
    .map((events) => latestUpTo(events, index - 1))
    .filter((latest) => latest >= 0);
}
