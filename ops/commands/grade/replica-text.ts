/** The terminal's words for Raft's log, whose entries would fill the screen as JSON. */
import { logMessage } from '#content/katas/raft-log/words/messages.ts';
import { entryIn, logInShort, named, replicaIn } from '#content/katas/raft-log/words/replica.ts';
import { words } from '#content/katas/raft-log/words/words.ts';
import { inLine, member, sameValue } from '#content/words/reading.ts';
import { spelt } from '#content/words/spelling.ts';
import { takesDown } from '#contract/verdict/faults.ts';
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';

const entriesMax = 12;
const isOfReplicas = words.recognises!;

/** Like the next two, it returns null for another kata's trace. */
export function replicaMessageText(trace: Trace, message: TraceMessage, isWhole: boolean): string | null {
  if (!isOfReplicas(trace)) return null;
  const { label, brief } = logMessage(message);
  const field = (name: string): string => inLine(member(message.body, name), 8);
  if (!isWhole || message.type !== 'AppendEntries') return `${label} (sent in term ${field('term')})`;
  const after = `after index ${field('prevLogIndex')} of term ${field('prevLogTerm')}`;
  return `${brief} (term ${field('term')}, ${after}, commit ${field('leaderCommit')})`;
}

/** The judge's call: "lead(2)". */
export function replicaEventText(trace: Trace, { ledger: { call, given } = {} }: TraceEvent): string | null {
  if (!isOfReplicas(trace) || typeof call !== 'string') return null;
  return inLine(`${spelt(trace, call)}(${JSON.stringify(given) ?? ''})`, 40);
}

export function replicaStateText(trace: Trace, { kind, state, ledger = {} }: TraceEvent): string | null {
  if (!isOfReplicas(trace)) return null;
  if (ledger.malformed || ledger.unfinished) return ledger.malformed ? 'malformed' : 'ends in an error';
  const { role, term, log, commit } = replicaIn(state);
  const disk = replicaIn(ledger.disk);
  const isDown = takesDown(kind);
  const isSaved = disk.term === term && sameValue(disk.log, log);
  return [
    isDown ? 'down' : `${role}, term ${term}, log ${logInShort(log, entriesMax)}, commit ${commit}`,
    (isDown || !isSaved) && `on disk: term ${disk.term}, log ${logInShort(disk.log, entriesMax)}`,
    ledger.lost !== undefined && `${named([entryIn(ledger.lost)])} is lost`,
    ledger.standIn === true && 'the judge’s replica',
  ]
    .filter(Boolean)
    .join('; ');
}

/** The lines below the table. */
export const replicaKey = (trace: Trace): string[] => (isOfReplicas(trace) ? ['In a log, 2b is “b” of term 2.'] : []);
