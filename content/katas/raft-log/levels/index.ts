/** The levels of Break it for Raft's log. */
import type { Level, LevelSet } from '#content/levels/level.ts';
import { commandOf } from '../world/logs.ts';
import steer from '../world/steering/index.ts';
import { program } from './program.ts';

/** Nodes whose logs have entries of these terms, with one command per term. All start in the highest. */
function nodes(...logs: number[][]): Level['setup'] {
  const currentTerm = Math.max(0, ...logs.flat());
  const entryOf = (term: number) => ({ term, command: commandOf(term - 1) });
  return { ids: [...logs.keys()], disks: logs.map((terms) => ({ currentTerm, log: terms.map(entryOf) })) };
}

const levels: Level[] = [
  {
    id: 'late-request-truncates',
    title: 'Elect a leader that lacks a committed entry',
    goal: 'lost-entry',
    setup: nodes([], [], []),
    edits: [
      { right: '    let index = prev;\n', wrong: '    this.deleteAfter(prev);\n    let index = prev;\n' },
      { right: '      if (this.termAt(index) !== entry.term)\n        this.deleteAfter(index - 1);\n', wrong: '' },
    ],
    excerpt: {
      from: 'store(prev, entries) {',
      lines: 13,
      note: 'A leader appends each proposal to its log, and sends it to the others. Once most nodes have confirmed an entry, it is committed and must never be lost. A follower calls `store` with a request’s entries, which belong after index `prev`. A heartbeat is a request without entries.',
    },
    hints: [
      'What does `store` do with an old request that arrives after a newer one?',
      'Commit an entry with only one follower’s help. Then let the leader’s first heartbeat reach that follower.',
      'Elect node 0 and propose. Deliver the request with “a” to node 1, then its reply, then the heartbeat to node 1. Elect node 1.',
    ],
    shortest: [
      'elect 0',
      'propose 0',
      'deliver request 0>1 t1 i0+1 c0',
      'deliver success 1>0 t1 i1',
      'deliver request 0>1 t1 i0+0 c0',
      'elect 1',
    ],
    bug: 'a late request cuts the log short',
    text: 'A request does not say where the leader’s log ends. This follower deletes an entry that it has already confirmed, so the majority that the leader counted is gone. Delete only at a conflict, which is another term at the same index:',
  },
  {
    id: 'previous-term-unchecked',
    title: 'Commit two different commands at one index',
    goal: 'two-commands',
    setup: nodes([1], [], []),
    edits: [{ right: '    if (this.termAt(prev) !== m.prevLogTerm)\n      return false;\n', wrong: '' }],
    excerpt: {
      from: 'accept(m) {',
      lines: 14,
      note: 'Node 0 led term 1, but crashed before it could send “a”. Each request names the index and term of the entry before its own, and says how far the leader has committed.',
    },
    hints: [
      'The follower checks that it has an entry at `prev`. Must that be the leader’s entry?',
      'Let nodes 1 and 2 commit another command at index 1. Then tell node 0 only that index 1 is committed.',
      'Elect node 1 and propose. Deliver the request with “b” to node 2, then its reply. Tick, and deliver the new heartbeat to node 0.',
    ],
    shortest: [
      'elect 1',
      'propose 1',
      'deliver request 1>2 t2 i0+1 c0',
      'deliver success 2>1 t2 i1',
      'tick 1',
      'deliver request 1>0 t2 i1+0 c1',
    ],
    bug: 'a long enough log counts as a match',
    text: 'Leaders of different terms can write different entries at one index. Only the index and the term together identify an entry, and with it all the entries before it. Refuse a request unless both match:',
  },
  {
    id: 'earlier-term-counted',
    title: 'Commit an entry on a majority, then lose it',
    goal: 'lost-entry',
    setup: nodes([1], [], [2]),
    edits: [{ right: '    if (this.termAt(i) !== this.currentTerm)\n      return;\n', wrong: '' }],
    excerpt: {
      from: 'onReply(from, m) {',
      lines: 20,
      note: 'Node 0 led term 1, and node 2 led term 2. Each crashed before it could send its entry. No node votes for a log that is older than its own: the higher last term is newer, and then the longer log. You win by electing a leader that lacks a committed entry.',
    },
    hints: [
      'Suppose that nodes 0 and 1 both had “a”. Would either refuse to vote for node 2?',
      'Let node 0 lead again and copy “a” to node 1. Propose nothing, and keep node 2 out of it.',
      'Elect node 0, and deliver its heartbeat to node 1. Deliver the refusal, the request with “a” and its reply. Then elect node 2.',
    ],
    shortest: [
      'elect 0',
      'deliver request 0>1 t3 i1+0 c0',
      'deliver refusal 1>0 t3 i1',
      'deliver request 0>1 t3 i0+1 c0',
      'deliver success 1>0 t3 i1',
      'elect 2',
    ],
    bug: 'the leader counts copies of an earlier term’s entry',
    text: 'This is Figure 8 of the Raft paper. A copy keeps its old term, so a rival whose last term is higher can still win. Only an entry of the leader’s own term makes a majority refuse that rival. Count copies only of such an entry, which then commits all before it:',
  },
];

export default {
  kata: 'raft-log',
  name: 'Raft log',
  role: 'You are the network and the client, and you hold the elections. Every node has the same bug.',
  program,
  steer,
  levels,
} satisfies LevelSet;
