/** The words of the Raft election kata. */
import type { KataWords } from '#content/words/kata-words.ts';
import { member } from '#content/words/reading.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { electionDiagram } from './diagram.ts';
import { purposeOf } from './messages.ts';
import { heartbeatFolding, outlineOf } from './routine.ts';
import { electionState, reported } from './state.ts';
import { electionTable, electionTableNote } from './table.ts';
import { electionTelling } from './telling.ts';

export const words: KataWords = {
  laneNoun: 'Node',
  time: 'milliseconds',
  recognises: ({ ids, events }) => !hasLog(events[0]) && (ids !== undefined || events.some(isOfElection)),
  tell: electionTelling,
  state: electionState,
  tabledFields: reported,
  table: electionTable,
  tableNote: electionTableNote,
  folding: heartbeatFolding,
  // Schedules carry on after a violation, and a node may poll its clock every few milliseconds.
  endsAtViolation: true,
  hidesIdleTimers: true,
  outline: outlineOf,
  diagram: electionDiagram,
};

/** An election's disk holds only the end of a log. */
const hasLog = (event: TraceEvent | undefined): boolean => Array.isArray(member(event?.ledger?.disk, 'log'));

/** A node whose state is unreadable still has a disk, or sends Raft's messages. */
function isOfElection({ state, ledger = {}, message, sent = [] }: TraceEvent): boolean {
  if ('currentTerm' in state || 'disk' in ledger) return true;
  return [message, ...sent].some((one) => one && purposeOf(one) !== 'other');
}
