/** Reads and labels Raft's four messages. AppendEntries carries no entries in this kata, so it is a heartbeat. */
import { inLine, member, numberIn } from '#content/words/reading.ts';
import type { MessageWords } from '#content/words/telling.ts';
import type { TraceMessage } from '#contract/verdict/trace.ts';

export type Purpose = 'asks' | 'grants' | 'refuses' | 'beats' | 'accepts' | 'rejects' | 'other';

export function purposeOf({ type, body }: TraceMessage): Purpose {
  switch (type) {
    case 'RequestVote':
      return 'asks';
    case 'RequestVoteReply':
      return member(body, 'voteGranted') === true ? 'grants' : 'refuses';
    case 'AppendEntries':
      return 'beats';
    case 'AppendEntriesReply':
      return member(body, 'success') === true ? 'accepts' : 'rejects';
    default:
      return 'other';
  }
}

export const termOf = (message: TraceMessage): number | null => numberIn(message.body, 'term');

/** `foreign` means that the receiver is in another term, so the label must give the message's own. */
export function electionMessage(message: TraceMessage, foreign: boolean): MessageWords {
  const term = termOf(message);
  const ofTerm = (words: string): string => (term === null ? words : `${words}, term ${term}`);
  const inTerm = (words: string): string => (foreign ? ofTerm(words) : words);
  switch (purposeOf(message)) {
    case 'asks':
      return { label: ofTerm('RequestVote'), brief: 'asks' };
    case 'grants':
      return { label: inTerm('granted'), brief: 'granted' };
    case 'refuses':
      return { label: inTerm('refused'), brief: 'refused' };
    case 'beats':
      return { label: ofTerm('heartbeat'), brief: 'heartbeat' };
    case 'accepts':
      return { label: inTerm('ack'), brief: 'ack' };
    case 'rejects':
      return { label: inTerm('rejected'), brief: 'rejected' };
    case 'other':
      return { label: inLine(message.type ?? 'message', 24), brief: inLine(message.type ?? 'message', 14) };
  }
}
