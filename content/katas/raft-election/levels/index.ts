/** Raft's levels of Break it. */
import type { Level, LevelSet } from '#content/levels/level.ts';
import steer from '../world/steering/index.ts';
import type { Setup } from '../world/steering/opening.ts';
import { program } from './program.ts';

const nodes = (length: number): Setup => ({ logs: Array.from({ length }, () => []) });

const ask = (candidate: number, voter: number, term = 1): string => `deliver request ${candidate}>${voter} t${term}`;
const hear = (candidate: number, voter: number, term = 1): string => `deliver answer ${voter}>${candidate} t${term}`;
const canvass = (...link: Parameters<typeof ask>): string[] => [ask(...link), hear(...link)];

const levels: Level[] = [
  {
    id: 'vote-not-checked',
    title: 'Make a node vote for two candidates in one term',
    goal: 'two-votes',
    setup: nodes(3),
    edits: [{ right: '    if ((this.votedFor ?? from) !== from)\n      return false;\n', wrong: '' }],
    excerpt: {
      from: 'onRequestVote(from, m) {',
      lines: 15,
      note: 'Nodes are servers that elect a leader. When its timer fires, a node becomes a candidate: it starts a new term (a round of voting), votes for itself and asks the others.',
    },
    hints: [
      'The node writes down its vote. Does it ever read it?',
      'You need two candidates in the same term. Each has already voted for itself.',
      'Fire the timers of nodes 0 and 1, then deliver node 0’s request to node 1.',
    ],
    shortest: ['fire 0', 'fire 1', ask(0, 1)],
    bug: 'the node never checks its vote',
    text: 'A leader needs a majority: more than half of the nodes. Any two majorities share a node, but that rules out two leaders only if the node votes once. This one grants every request of its term. Refuse all but the first candidate:',
  },
  {
    id: 'half-is-enough',
    title: 'Elect two leaders in one term',
    goal: 'two-leaders',
    setup: nodes(4),
    edits: [{ right: 'votes > this.size / 2', wrong: 'votes >= this.size / 2' }],
    excerpt: {
      from: 'onVote(from, m) {',
      lines: 16,
      note: '`this.size` is 4, the number of nodes. A candidate counts its own vote first.',
    },
    hints: [
      'How many votes does this program need among four nodes?',
      'Split the cluster into two pairs, and deliver nothing between them.',
      'Fire node 0’s timer, deliver its request to node 1, and deliver the vote. Do the same with nodes 2 and 3.',
    ],
    shortest: ['fire 0', ...canvass(0, 1), 'fire 2', ...canvass(2, 3)],
    bug: 'half is not a majority',
    text: 'Two halves need not share a node, so each can elect a leader. Tests with three or five nodes never show this. Demand more than half:',
  },
  {
    id: 'any-term-adopted',
    title: 'Make a node’s term go backwards',
    goal: 'term-falls',
    setup: nodes(3),
    edits: [{ right: 'if (m.term > this.currentTerm)', wrong: 'if (m.term !== this.currentTerm)' }],
    excerpt: { from: 'receive(from, m) {', lines: 17, note: 'A message carries the term in which it was sent.' },
    hints: [
      'The message that arrives last need not be the newest.',
      'Keep a message in flight until its receiver is in a higher term.',
      'Fire node 0’s timer once and node 1’s twice. Then deliver node 0’s request to node 1.',
    ],
    shortest: ['fire 0', 'fire 1', 'fire 1', ask(0, 1)],
    bug: 'a different term is taken for a newer one',
    text: 'A slow message drags the node back into a term that is over, and frees its vote there. Terms are Raft’s clock, so adopt only a higher one:',
  },
  {
    id: 'answers-counted',
    title: 'Elect a leader without a majority',
    goal: 'minority-leader',
    setup: nodes(5),
    edits: [
      { right: 'this.votes = new Set();', wrong: 'this.votes = [];' },
      { right: 'this.votes.add(voter);', wrong: 'this.votes.push(voter);' },
      { right: 'this.votes.size;', wrong: 'this.votes.length;' },
    ],
    excerpt: { from: 'campaign() {', lines: 27, note: 'There are five nodes, so a leader needs three of them.' },
    hints: [
      'Does the candidate count voters, or messages?',
      'A network may deliver the same message twice.',
      'Fire node 0’s timer and deliver one request. Duplicate the vote, then deliver both copies.',
    ],
    shortest: ['fire 0', ask(0, 1), 'duplicate answer 1>0 t1', hear(0, 1), hear(0, 1)],
    bug: 'a vote that arrives twice counts twice',
    text: 'Retries repeat messages, so handling one again must change nothing. Keep the voters in a set:',
  },
  {
    id: 'longest-log-wins',
    title: 'Elect a leader that lacks a committed entry',
    goal: 'stale-leader',
    setup: { logs: [[1, 2, 2, 2], [1], [1, 2, 2, 2], [1, 1, 1], [1, 2]] },
    edits: [
      {
        right: '{ index, term } = this.last();\n    if (m.lastLogTerm !== term)\n      return m.lastLogTerm > term;\n',
        wrong: '{ index } = this.last();\n',
      },
    ],
    excerpt: {
      from: 'mayVote(from, m) {',
      lines: 18,
      note: 'A log is shown as its entries’ terms. Three of the five nodes have a second entry of term 2, so that entry is committed: it must never be lost.',
    },
    hints: [
      'A long log is not always a recent one.',
      'Nodes 1 and 3 lack the entry. Which of them can find two voters whose logs are no longer than its own?',
      'Fire node 3’s timer. Deliver its requests to nodes 1 and 4, and then their votes.',
    ],
    shortest: ['fire 3', ...canvass(3, 1, 3), ...canvass(3, 4, 3)],
    bug: 'the longer log counts as the newer one',
    text: 'A leader that is cut off can pile up entries that nobody accepts. Its log is then long, but out of date. Compare the last terms first:',
  },
  {
    id: 'vote-not-saved',
    title: 'Elect two leaders in one term, each by a majority',
    goal: 'two-leaders',
    setup: nodes(3),
    edits: [{ right: '      this.votedFor = from;\n      this.save();\n', wrong: '      this.votedFor = from;\n' }],
    excerpt: { from: 'adopt(term) {', lines: 15, note: '`save()` writes the term and the vote to disk.' },
    hints: [
      'Any two majorities share a node, and that node has to vote twice.',
      'Compare a voter’s memory with its disk. What would it know after a crash?',
      'Elect node 0 with node 1’s vote. Crash and restart node 1, then let it elect node 2.',
    ],
    shortest: ['fire 0', ...canvass(0, 1), 'crash 1', 'restart 1', 'fire 2', ...canvass(2, 1)],
    bug: 'the vote never reaches the disk',
    text: 'The node saves a new term, but not the vote that it then grants. After a restart it believes that it has not voted, and votes again. Save before you answer:',
  },
  {
    id: 'old-vote-counted',
    title: 'Elect two leaders in one term, though nobody votes twice',
    goal: 'two-leaders',
    setup: nodes(3),
    edits: [{ right: '    if (m.term !== this.currentTerm)\n      return;\n', wrong: '' }],
    excerpt: { from: 'campaign() {', lines: 25, note: '`campaign()` runs each time that the election timer fires.' },
    hints: [
      'A vote is for one election. How does the candidate know which?',
      'Hold a vote back until its candidate has started the next term. The other two are still free in that term.',
      'Let node 1 vote for node 0, but fire node 0’s timer again before you deliver the vote. Then elect node 1 with node 2’s vote.',
    ],
    shortest: ['fire 0', ask(0, 1), 'fire 0', hear(0, 1), 'fire 1', ...canvass(1, 2, 2)],
    bug: 'a vote from an earlier election counts',
    text: 'An answer can outlive its question. The node is a candidate again when the vote arrives, but the voter has promised nothing for the new term. Check the term of replies too:',
  },
  {
    id: 'follower-forgets-vote',
    title: 'Make a leader help a rival win the same term',
    goal: 'two-leaders',
    setup: nodes(3),
    edits: [
      { right: "    this.state = 'Follower';\n", wrong: "    this.state = 'Follower';\n    this.votedFor = null;\n" },
    ],
    excerpt: {
      from: 'onHeartbeat(from, m) {',
      lines: 15,
      note: 'A node calls `stepDown()` when it sees a higher term, too.',
    },
    hints: [
      'When may a node forget its vote, and when does this one?',
      'Elect one leader. Then watch a voter’s `votedFor` as a heartbeat arrives.',
      'Elect node 0 with node 1’s vote, and deliver its heartbeat to node 1. Then let node 1 elect node 2.',
    ],
    shortest: ['fire 0', ...canvass(0, 1), 'deliver heartbeat 0>1 t1', 'fire 2', ...canvass(2, 1)],
    bug: 'following a leader frees the vote',
    text: 'A heartbeat seems to end the election, but a rival’s request may still be on its way. A vote lasts for its whole term, so clear it only when the term rises:',
  },
];

export default {
  kata: 'raft-election',
  name: 'Raft',
  role: 'You are the network, and every node has the same bug. Nothing arrives, expires or crashes until you say so.',
  program,
  steer,
  levels,
} satisfies LevelSet;
