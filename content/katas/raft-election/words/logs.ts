/** Where nodes' logs end: a vote goes only to a candidate whose log is at least as up to date as the voter's own. */
import type { TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import { numberIn } from '#content/words/reading.ts';

interface LogEnd {
  index: number;
  term: number;
}

/** Reads a node's disk or a RequestVote's body. Null if it has no log fields, as on a disk whose log is empty. */
export function logEndIn(fields: unknown): LogEnd | null {
  const [index, term] = [numberIn(fields, 'lastLogIndex'), numberIn(fields, 'lastLogTerm')];
  return index === null || term === null ? null : { index, term };
}

/** "entry 3 of term 4". */
export function logEndInWords(fields: unknown): string | null {
  const end = logEndIn(fields);
  return end && (end.index === 0 ? 'no entry' : `entry ${end.index} of term ${end.term}`);
}

/** Whether the candidate's log is behind the voter's. The last term decides, and the last index breaks a tie. */
export function isBehind({ body }: TraceMessage, { ledger }: TraceEvent): boolean {
  const [asks, votes] = [logEndIn(body), logEndIn(ledger?.disk)];
  if (!asks || !votes) return false;
  return asks.term < votes.term || (asks.term === votes.term && asks.index < votes.index);
}
