/** Short words for a narrow table: what a node received and sent in one event. */
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { enumerated } from '#content/words/reading.ts';
import { type Purpose, purposeOf } from './messages.ts';

interface Short {
  /** Before the sender: "granted by 1". */
  received: string;
  /** Before the receivers: "asks 1 and 2". */
  sends: string;
}

const words: Readonly<Record<Purpose, Short>> = {
  asks: { received: 'RequestVote from', sends: 'asks' },
  grants: { received: 'granted by', sends: 'grants' },
  refuses: { received: 'refused by', sends: 'refuses' },
  beats: { received: 'heartbeat from', sends: 'heartbeat to' },
  accepts: { received: 'ack from', sends: 'ack to' },
  rejects: { received: 'rejected by', sends: 'rejects' },
  other: { received: 'message from', sends: 'sends to' },
};

/** "RequestVote from 1", "granted by 1", "timer". */
export const eventInShort = ({ kind, message }: TraceEvent, nameOf: (node: number) => number): string =>
  message && kind === 'receive' ? `${words[purposeOf(message)].received} ${nameOf(message.from)}` : kind;

/** What an event sent, in order: "asks 1 and 2", "refuses 2, then heartbeat to 0 and 2". Empty if it sent nothing. */
export function sentInShort({ sent = [] }: TraceEvent, nameOf: (node: number) => number): string {
  const groups: { sends: string; to: number[] }[] = [];
  for (const message of sent) {
    const { sends } = words[purposeOf(message)];
    const last = groups.at(-1);
    if (last?.sends === sends) last.to.push(nameOf(message.to));
    else groups.push({ sends, to: [nameOf(message.to)] });
  }
  return groups.map(({ sends, to }) => `${sends} ${enumerated(to)}`).join(', then ');
}
