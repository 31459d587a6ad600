import type { Script } from '#content/opening/script.ts';

const a = { term: 1, command: 'a' };
const b = { term: 1, command: 'b' };
const c = { term: 2, command: 'c' };

export const script: Script = {
  paragraphs: [
    'Nodes must carry out the same **commands** in the same order, so each keeps a **replica** of one list, the **log**. An **entry** holds a command and its leader’s term. Its position is its **index**.',
    'Once a majority has saved an entry of its own term, the leader **commits** it and all before it: they are final.',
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
      sentence: 'Node 0 leads term 1, and adds a client’s command “a” as entry 1.',
    },
    {
      event: { node: 1, ledger: { disk: { log: [a] } }, sent: [{ to: 0, body: { success: true } }] },
      sentence: 'Node 1 saves it, and replies with an “ack”, an acknowledgement. Node 2’s copy is lost.',
    },
    {
      event: { node: 0, state: { commitIndex: 1 } },
      sentence: 'Two of three have saved “a”, so node 0 commits it.',
    },
    {
      event: { node: 0, kind: 'crash', ledger: { disk: { log: [a, b] } } },
      sentence: 'Node 0 adds “b”, but crashes before sending it. “a” stays final.',
    },
    {
      event: { node: 1, state: { state: 'Leader', currentTerm: 2, log: [a] } },
      sentence: 'Node 1 wins term 2. Node 2 lacks “a”, so it could not have won.',
    },
    {
      event: { node: 0, state: { state: 'Follower', log: [a, c] } },
      sentence: 'Node 1 sends “c” as entry 2. Node 0 is back, and replaces “b” with it.',
    },
    {
      event: { node: 1, state: { log: [a, c], commitIndex: 2 } },
      sentence: 'A majority has this entry of term 2, so node 1 commits it. “a” has survived.',
    },
  ],
};
