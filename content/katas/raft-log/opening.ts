import type { Script } from '#content/opening/script.ts';

const a = { term: 1, command: 'a' };
const b = { term: 1, command: 'b' };
const c = { term: 2, command: 'c' };

export const script: Script = {
  paragraphs: [
    'A cluster has elected its leader. Now its nodes must carry out the same **commands** in the same order, so each keeps a **replica** of one list, the **log**. An **entry** holds a command and the term of the leader that added it. Its position is its **index**.',
    'The leader sends its entries to the followers. Once a majority has saved an entry of the leader’s term, the leader **commits** that entry and all before it: they are final. Any other entry may still be replaced.',
    'A node votes only for a log at least as **up to date** as its own: the higher last term wins, then the longer log. Any two majorities share a node, so every new leader has every committed entry.',
  ],
  concepts: ['replication', 'consensus', 'quorums'],
  caption: 'A committed entry outlives its leader',
  solution: 'figure-two.ts',
  rule: 'leader-has-committed',
  schedule: [
    { kind: 'world', ids: [0, 1, 2], standIns: [], seed: 1, commonDraws: 0, delayMs: 10, calmAt: 130, endAt: 130 },
    { kind: 'elect', at: 5, nodes: [0, 1] },
    { kind: 'propose', at: 15, nodes: [0] },
    { kind: 'tick', at: 20, nodes: [0] },
    { kind: 'drop', from: 0, to: 2, nth: 0 },
    { kind: 'propose', at: 50, nodes: [0] },
    { kind: 'crash', at: 60, node: 0 },
    { kind: 'elect', at: 70, nodes: [1, 2] },
    { kind: 'propose', at: 80, nodes: [1] },
    { kind: 'restart', at: 85, node: 0 },
    { kind: 'tick', at: 90, nodes: [1] },
    { kind: 'drop', from: 1, to: 2, nth: 0 },
  ],
  steps: [
    {
      event: { node: 0, state: { state: 'Leader', log: [a] } },
      sentence: 'Node 0 leads term 1. A client proposes the command “a”, and node 0 adds it to its log as entry 1.',
    },
    {
      event: { node: 1, ledger: { disk: { log: [a] } }, sent: [{ to: 0, body: { success: true } }] },
      sentence: 'Node 1 receives the entry, saves it and then acknowledges it. The network loses the copy for node 2.',
    },
    {
      event: { node: 0, state: { commitIndex: 1 } },
      sentence: 'Two nodes of three have saved “a”. That is a majority, so node 0 commits it.',
    },
    {
      event: { node: 0, kind: 'crash', ledger: { disk: { log: [a, b] } } },
      sentence:
        'Node 0 adds “b”, but crashes before it can send it. It keeps its log and forgets how far it had committed, yet “a” stays final.',
    },
    {
      event: { node: 1, state: { state: 'Leader', currentTerm: 2, log: [a] } },
      sentence: 'Node 1 wins term 2. Node 2 could not have won: it lacks “a”, so node 1 would not have voted for it.',
    },
    {
      event: { node: 0, state: { state: 'Follower', log: [a, c] } },
      sentence:
        'Node 1 adds “c” as entry 2, and sends it. Node 0 is back with another term at that index, so it replaces “b” with “c”.',
    },
    {
      event: { node: 1, state: { log: [a, c], commitIndex: 2 } },
      sentence:
        'A majority has an entry of term 2, so node 1 commits up to there. “a” has survived, and node 2 will catch up once messages reach it.',
    },
  ],
};
