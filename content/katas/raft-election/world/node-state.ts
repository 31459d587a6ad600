/** Reads the state that a node reports, once after each of its events, and treats it as hostile. */
import { count, orMisuse, printable } from '#content/families/cluster/world/fields.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import { described } from '#grader/sim/described.ts';
import { Misuse } from '#grader/sim/misuse.ts';
import { isStart } from '#grader/sim/world/schedule.ts';
import { readLog, readRole, readVote } from './protocol.ts';
import type { KnownNode, TurnOf } from './turn.ts';

/**
 * Reads term, vote and role into the turn. At a start, also compares id and log with the known ones. Sets `turn.malformed`
 * if a value is invalid.
 */
export function readState(turn: TurnOf, instance: Record<string, unknown>, subject: Subject): void {
  let term: unknown;
  let vote: unknown;
  let role: unknown;
  try {
    term = instance['currentTerm'];
    vote = instance['votedFor'];
    role = instance['state'];
  } catch (thrown) {
    throw subject.crash(thrown);
  }
  try {
    turn.term = count(term, 'currentTerm');
    turn.vote = readVote(vote, 'votedFor');
    turn.role = readRole(role);
    if (isStart(turn.kind)) readIdentity(turn, instance, subject);
  } catch (error) {
    if (!(error instanceof Misuse)) throw error;
    turn.malformed = error.message.replace(/\.$/, '');
    turn.reported = { currentTerm: printable(term), votedFor: printable(vote), state: printable(role) };
  }
}

function readIdentity({ node }: TurnOf, instance: Record<string, unknown>, { touch }: Subject): void {
  const id: unknown = touch(() => instance['id']);
  if (id !== node.id) throw new Misuse(`id is ${described(id)}, not ${node.id} as in its environment`);
  const log = touch(() => orMisuse(() => readLog(instance['log'], 'log')));
  if (log instanceof Misuse) throw log;
  const lastLogTerm = log.at(-1) ?? 0;
  if (log.length !== node.lastLogIndex || lastLogTerm !== node.lastLogTerm)
    throw new Misuse(
      `log ${logEnd({ lastLogIndex: log.length, lastLogTerm })}, but the log it found on disk at its first start ${logEnd(node)}`,
    );
}

export type LogEnd = Pick<KnownNode, 'lastLogIndex' | 'lastLogTerm'>;
/** Completes "its log …". */
export const logEnd = ({ lastLogIndex, lastLogTerm }: LogEnd): string =>
  lastLogIndex === 0 && lastLogTerm === 0 ? 'is empty' : `ends with entry ${lastLogIndex} of term ${lastLogTerm}`;
