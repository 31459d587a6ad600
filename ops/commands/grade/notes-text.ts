/** What the judge noted about an event of a hand-built kata, in words. A note that has no words here is left out. */
import { recordIn } from '#content/families/payments/words/records.ts';
import { recordRows } from '#content/katas/idempotent-payments/words/records.ts';
import {
  diskOf,
  isCutShort,
  logEndInWords,
  nodeStateOf,
  unsaved,
} from '#content/katas/raft-election/words/node-state.ts';
import { enumerated, inLine, isObject, member, numbersIn, sameValue } from '#content/words/reading.ts';
import { sentenceIn, spelt } from '#content/words/spelling.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';

export const notesInWords = (trace: Trace, event: TraceEvent): string[] =>
  [
    expectedClocks(trace, event),
    ...votesAndDisk(event),
    writtenRecord(trace, event),
    movedMoney(event),
    event.ledger?.['unclaimed'] === true && 'charges without a claim',
    typeof event.ledger?.['stopped'] === 'string' && sentenceIn(trace, event.ledger['stopped']),
    event.ledger?.['malformed'] !== undefined && 'malformed',
  ].filter((note) => note !== false);

function expectedClocks(trace: Trace, { state, ledger = {} }: TraceEvent): string | false {
  const wrong = ['lamport', 'vector'].filter((key) => key in ledger && !sameValue(ledger[key], state[key]));
  const clocks = wrong.map((key) => `${spelt(trace, key)} ${JSON.stringify(ledger[key])}`);
  return clocks.length > 0 && `expected ${clocks.join(', ')}`;
}

/** In Raft's election. The disk gets words only if a crash would lose something, and the log only if a vote depends on it. */
function votesAndDisk(event: TraceEvent): (string | false)[] {
  const disk = diskOf(event);
  if (!disk) return [];
  const held = numbersIn(event.ledger!['votes'], 'held') ?? [];
  const { term, vote } = unsaved(event);
  const savedVote = typeof disk.vote === 'number' ? `a vote for ${disk.vote}` : 'no vote';
  const isAboutVote = [event.message, ...(event.sent ?? [])].some((one) => one?.type === 'RequestVote');
  const logEnd = logEndInWords(event.ledger!['disk']);
  const isCounting = nodeStateOf(event).role !== 'follower' && event.message?.type === 'RequestVoteReply';
  return [
    isCounting &&
      held.length > 0 &&
      `holds the ${held.length === 1 ? 'vote' : 'votes'} of ${enumerated(held.map(String))}`,
    isAboutVote && logEnd !== null && `its log ends with ${logEnd}`,
    isCutShort(event) && 'crashes between two saves',
    (term || vote) && `on disk: term ${disk.term}, ${savedVote}`,
  ];
}

/** In the payments kata whose store is a table. The event's state has the status already. */
function writtenRecord(trace: Trace, { at, ledger = {} }: TraceEvent): string | false {
  const told = ledger['record'];
  if (!isObject(told)) return false;
  const record = recordIn(told);
  if (!record) return 'record deleted';
  return recordRows(trace, [record])
    .filter(({ name }) => name !== 'status' && (name !== 'answer' || record.response !== null))
    .map(({ name, read, shorten = (text) => text }) => `${name} ${shorten(read(record, at))}`)
    .join(', ');
}

function movedMoney({ ledger: { moved } = {} }: TraceEvent): string | false {
  const part = (name: string): string => inLine(member(moved, name), 24);
  return isObject(moved) && `${part('charge')} takes ${part('amount')} for ${part('for')}`;
}
