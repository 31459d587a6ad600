/** Reads a replica's messages, disk and fields into the judge's own objects, and copies them back. */
import { count, isCount, length, truth } from '#content/families/cluster/world/fields.ts';
import type { NodeClass } from '#content/families/cluster/world/instances.ts';
import { described } from '#grader/sim/described.ts';
import { Misuse } from '#grader/sim/misuse.ts';
import type { Protocol } from '#grader/sim/world/schedule.ts';
import type { Entry, Message, Persistent } from '../api.d.ts';
import type { Memory } from './turn.ts';

export const replicaClass: NodeClass = { name: 'Replica', methods: ['follow', 'lead', 'propose', 'tick', 'receive'] };

/** The judge proposes far fewer commands, and far shorter ones. */
const entriesMax = 200;
const commandLengthMax = 40;

export const replication: Protocol<Message, Persistent> = {
  passive: true,
  loadsAnyTime: true,
  readMessage(raw) {
    const message = fieldsOf(raw, 'The message');
    const { type } = message;
    if (type === 'AppendEntriesReply')
      return {
        type,
        term: count(message['term'], 'AppendEntriesReply.term'),
        success: truth(message['success'], 'AppendEntriesReply.success'),
        index: integer(message['index'], 'AppendEntriesReply.index'),
      };
    if (type !== 'AppendEntries')
      throw new Misuse(`The message’s type is ${described(type)}, not AppendEntries or AppendEntriesReply.`);
    const prevLogIndex = integer(message['prevLogIndex'], 'AppendEntries.prevLogIndex');
    return {
      type,
      term: count(message['term'], 'AppendEntries.term'),
      prevLogIndex,
      prevLogTerm: count(message['prevLogTerm'], `For index ${prevLogIndex}, AppendEntries.prevLogTerm`),
      entries: readEntries(message['entries'], 'AppendEntries.entries'),
      leaderCommit: count(message['leaderCommit'], 'AppendEntries.leaderCommit'),
    };
  },
  copyMessage: (message) =>
    message.type === 'AppendEntries' ? { ...message, entries: copied(message.entries) } : { ...message },
  readDisk(raw) {
    const { currentTerm, log } = fieldsOf(raw, 'The saved state');
    return { currentTerm: count(currentTerm, 'The saved currentTerm'), log: readEntries(log, 'The saved log') };
  },
  copyDisk: ({ currentTerm, log }) => ({ currentTerm, log: copied(log) }),
};

/** Runs the program's getters. Throws `Misuse` if a field does not have the contract's type. */
export function readMemory(replica: unknown): Memory {
  const { currentTerm, state, log, commitIndex } = fieldsOf(replica, 'The replica');
  if (state !== 'Follower' && state !== 'Leader')
    throw new Misuse(`state is ${described(state)}, not "Follower" or "Leader".`);
  return {
    currentTerm: count(currentTerm, 'currentTerm'),
    state,
    log: readEntries(log, 'log'),
    commitIndex: count(commitIndex, 'commitIndex'),
  };
}

export const copied = (entries: readonly Entry[]) => entries.map(({ term, command }) => ({ term, command }));

function readEntries(raw: unknown, what: string): Entry[] {
  const size = length(raw, what);
  if (size > entriesMax) throw new Misuse(`${what} has ${size} entries, but the maximum is ${entriesMax}.`);
  const entries: Entry[] = [];
  for (let index = 0; index < size; index++) {
    const entry = (raw as unknown[])[index];
    if (typeof entry !== 'object' || entry === null)
      throw new Misuse(`${what} holds ${described(entry)}, not an entry.`);
    const { term, command } = entry as Record<string, unknown>;
    if (typeof command !== 'string' || command.length > commandLengthMax)
      throw new Misuse(`${what} holds an entry whose command is ${described(command)}, which no client proposed.`);
    if (!isCount(term)) throw new Misuse(`${what} holds an entry whose term is ${described(term)}.`);
    entries.push({ term, command });
  }
  return entries;
}

function fieldsOf(raw: unknown, what: string): Record<string, unknown> {
  if (typeof raw !== 'object' || raw === null) throw new Misuse(`${what} is ${described(raw)}, not an object.`);
  return raw as Record<string, unknown>;
}

/** An index below zero is a common mistake, which deserves a rule's explanation instead of an error. */
function integer(raw: unknown, what: string): number {
  if (!Number.isSafeInteger(raw)) throw new Misuse(`${what} is ${described(raw)}, not an integer.`);
  return raw as number;
}
