/** Reads a node's term, vote and role as its submission reports them, what its disk holds, and where its log ends. */
import { inLine, isObject, numberIn, sameValue } from '#content/words/reading.ts';
import { before, type Scene } from '#content/words/scene.ts';
import type { TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';

export interface NodeState {
  term: number | null;
  /** The id that it reports as its vote. Null for no vote, and undefined if it reports nothing. */
  vote: unknown;
  /** In lower case: "leader". */
  role: string;
}

export const nodeStateOf = ({ state }: TraceEvent): NodeState => ({
  term: numberIn(state, 'currentTerm'),
  vote: state.votedFor,
  role: roleIn(state.state),
});

function roleIn(state: unknown): string {
  if (state === 'Follower') return 'follower';
  if (state === 'Candidate') return 'candidate';
  if (state === 'Leader') return 'leader';
  return typeof state === 'string' ? inLine(state, 12).toLowerCase() : '';
}

/**
 * What a restart would find. A node that has never saved starts with term 0 and no vote. Null if the trace has no
 * disks.
 */
export function diskOf({ ledger }: TraceEvent): Pick<NodeState, 'term' | 'vote'> | null {
  if (!ledger || !('disk' in ledger)) return null;
  const { disk } = ledger;
  return isObject(disk) ? { term: numberIn(disk, 'currentTerm'), vote: disk.votedFor } : { term: 0, vote: null };
}

/** Whether the node crashed between two saves of this event. */
export const isCutShort = (event: TraceEvent | undefined): boolean => event?.ledger?.crashBetweenSaves === true;

/** Whether a crash would lose the vote, and whether it would lose the term. */
export function unsaved(event: TraceEvent): { vote: boolean; term: boolean } {
  const memory = nodeStateOf(event);
  const disk = diskOf(event);
  if (!disk) return { vote: false, term: false };
  const term = memory.term !== disk.term;
  // A crash loses a vote in memory unless the disk has it for this term. A node without a vote has none to lose.
  return { term, vote: typeof memory.vote === 'number' && (term || memory.vote !== disk.vote) };
}

/**
 * Whether unsaved values deserve a mark. A program that saves nothing has probably not come to that yet, so its values
 * are marked only if they have a part in the broken rule.
 */
export function marksUnsaved(scene: Scene): boolean {
  if (scene.rule === 'durable-before-send') return true;
  return scene.trace.events.some((event, index) => {
    const earlier = before(scene, index);
    if (!earlier) return false;
    const hasSaved = !sameValue(event.ledger?.disk, earlier.ledger?.disk);
    const lost = unsaved(earlier);
    return hasSaved || (scene.rule !== undefined && event.kind === 'restart' && (lost.term || lost.vote));
  });
}

/** A vote goes only to a candidate whose log is at least as up to date as the voter's own. */
interface LogEnd {
  index: number;
  term: number;
}

/** Reads a node's disk or a RequestVote's body. Null if it has no log fields, as on a disk whose log is empty. */
export function logEndIn(fields: unknown): LogEnd | null {
  const index = numberIn(fields, 'lastLogIndex');
  const term = numberIn(fields, 'lastLogTerm');
  return index === null || term === null ? null : { index, term };
}

/** "entry 3 of term 4". */
export function logEndInWords(fields: unknown): string | null {
  const end = logEndIn(fields);
  return end && (end.index === 0 ? 'no entry' : `entry ${end.index} of term ${end.term}`);
}

/** Whether the candidate's log is behind the voter's. The last term decides, and the last index breaks a tie. */
export function isBehind({ body }: TraceMessage, { ledger }: TraceEvent): boolean {
  const asks = logEndIn(body);
  const votes = logEndIn(ledger?.disk);
  if (!asks || !votes) return false;
  return asks.term < votes.term || (asks.term === votes.term && asks.index < votes.index);
}
