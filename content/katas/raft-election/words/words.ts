/** The words of the Raft election kata. */
import type { KataWords } from '#content/words/kata-words.ts';
import { capitalised } from '#content/words/reading.ts';
import type { Scene } from '#content/words/scene.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { electionDiagram } from './diagram.ts';
import { purposeOf } from './messages.ts';
import { heartbeatFolding, outlineOf } from './routine.ts';
import { electionState } from './state.ts';
import { electionTable, electionTableNote } from './table.ts';
import { electionTelling } from './telling.ts';

export const words: KataWords = {
  laneNoun: 'Node',
  time: 'milliseconds',
  recognises: ({ ids, events }) => ids !== undefined || events.some(isOfElection),
  tell: electionTelling,
  state: electionState,
  table: electionTable,
  tableNote: electionTableNote,
  summary: leadersInWords,
  folding: heartbeatFolding,
  // Schedules carry on after a violation, and a node may poll its clock every few milliseconds.
  endsAtViolation: true,
  hidesIdleTimers: true,
  outline: outlineOf,
  diagram: electionDiagram,
};

/** A node whose state is unreadable still has a disk, or sends Raft's messages. */
function isOfElection({ state, ledger = {}, message, sent = [] }: TraceEvent): boolean {
  if ('currentTerm' in state || 'disk' in ledger) return true;
  return [message, ...sent].some((one) => one && purposeOf(one) !== 'other');
}

/** Beyond this many leaders, their count says more than their names. */
const namedMax = 3;

/** An election's leaders, in one sentence. */
export function leadersInWords({ trace: { events }, names }: Scene): string {
  const leaders = events.flatMap(({ node, state }) =>
    state.state === 'Leader' && typeof state.currentTerm === 'number'
      ? [`${names.head(node).toLowerCase()} led term ${state.currentTerm}`]
      : [],
  );
  const distinct = [...new Set(leaders)];
  if (distinct.length > namedMax) return `A node became leader ${distinct.length} times.`;
  if (distinct.length > 0) return `${capitalised(distinct.join(', then '))}.`;
  const asked = events.some(({ sent = [] }) => sent.some((message) => purposeOf(message) === 'asks'));
  return asked ? 'Nodes asked for votes, but none became leader.' : 'No node asked for votes, so none became leader.';
}
