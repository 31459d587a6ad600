/** `node raft-election.ts SOLUTION` speaks the protocol for a JavaScript solution. */
import type * as contract from '#content/katas/raft-election/api.d.ts';
import { ask, call } from './lines.ts';
import { serve, solution } from './serve.ts';

type Disk = [currentTerm: number, votedFor: number | null, log: number[]];

const fields = {
  RequestVote: ['term', 'candidateId', 'lastLogIndex', 'lastLogTerm'],
  RequestVoteReply: ['term', 'voteGranted'],
  AppendEntries: ['term', 'leaderId', 'entries'],
  AppendEntriesReply: ['term', 'success'],
};
const termsOf = (log: contract.LogEntry[]): number[] => log.map(({ term }) => term);

await serve('raft-election', (common) => {
  let node: contract.Node;
  const report = () => [node.currentTerm, node.votedFor, node.state];
  return {
    boot(id: number, peers: number[], disk: Disk | null) {
      node = new (solution as typeof contract).Node({
        id,
        peers,
        setTimer: common.setTimer,
        clearTimer: common.clearTimer,
        now: () => common.clock,
        random: () => ask('random'),
        send: (to, message) =>
          call('send', to, message.type, ...fields[message.type].map((name) => Reflect.get(message, name) as unknown)),
        disk: {
          load: () => disk && { currentTerm: disk[0], votedFor: disk[1], log: disk[2].map((term) => ({ term })) },
          save: ({ currentTerm, votedFor, log }) => call('save', (disk = [currentTerm, votedFor, termsOf(log)])),
        },
      });
      node.start();
      return [...report(), node.id, termsOf(node.log)];
    },
    receive(from: number, type: keyof typeof fields, ...values: unknown[]) {
      const members = Object.fromEntries(fields[type].map((name, index) => [name, values[index]]));
      node.receive(from, { type, ...members } as contract.Message);
      return report();
    },
    timer: report,
  };
});
