import type { Script } from '#content/opening/script.ts';

export const script: Script = {
  paragraphs: [
    'A database runs on a **cluster** of servers, or **nodes**. One, the **leader**, decides what goes into the **log** of changes. Two leaders would disagree.',
    'In Raft, **followers** expect a regular message from the leader, a **heartbeat**. One that hears none becomes a **candidate**: it starts a new **term**, a numbered round of voting, and asks the other nodes, its **peers**, for votes.',
    'Each node votes once per term, and the winner needs a **majority**: more than half of all nodes, reachable or not. Any two majorities share a node, so no term has two leaders.',
  ],
  concepts: ['leader-election', 'quorums', 'partitions'],
  caption: 'Two candidates, one crash, one leader',
  solution: 'plain.js',
  rule: 'one-vote-per-term',
  schedule: [
    // With these draws, node 0 times out at 162 ms and node 2 at 222 ms.
    {
      kind: 'world',
      ids: [0, 1, 2],
      drawsOf: [1, 0, 2],
      scripted: false,
      seed: 15159772,
      commonDraws: 0,
      delayMs: 12,
      calmAt: 260,
      endAt: 260,
    },
    { kind: 'drop', from: 0, to: 2, nth: 0 },
    { kind: 'drop', from: 0, to: 2, nth: 1 },
    { kind: 'drop', from: 2, to: 0, nth: 0 },
    { kind: 'delay', from: 2, to: 1, nth: 0, ms: 7 },
    { kind: 'delay', from: 1, to: 2, nth: 0, ms: 7 },
    { kind: 'crash', at: 204, node: 1 },
    { kind: 'restart', at: 213, node: 1 },
  ],
  omits: ['AppendEntriesReply'],
  steps: [
    {
      event: { node: 0, kind: 'timer', state: { state: 'Candidate', currentTerm: 1, votedFor: 0 } },
      sentence: 'Node 0’s timer runs out. It starts term 1, votes for itself and asks its peers.',
    },
    {
      event: { node: 1, ledger: { disk: { votedFor: 0 } }, sent: [{ to: 0, body: { voteGranted: true } }] },
      sentence: 'Node 1 votes for node 0, and saves that vote before it replies.',
    },
    {
      event: {
        node: 0,
        state: { state: 'Leader' },
        ledger: { votes: { held: [0, 1] } },
        sent: [{ to: 1 }, { to: 2, arrives: [] }],
      },
      sentence: 'Two of three are a majority, so node 0 leads. Its heartbeat to node 2 is lost.',
    },
    {
      event: { node: 1, kind: 'restart', state: { currentTerm: 1, votedFor: 0 } },
      sentence: 'Node 1 crashes and restarts. Its disk remembers the vote.',
    },
    {
      event: { node: 2, kind: 'timer', state: { state: 'Candidate', currentTerm: 1 } },
      sentence: 'Node 2 has heard nothing, and becomes a candidate in term 1 too.',
    },
    {
      event: { node: 1, sent: [{ to: 2, body: { voteGranted: false } }] },
      sentence: 'It needs node 1, which refuses: it has already voted in this term.',
    },
    {
      event: { node: 2, message: { type: 'AppendEntries' }, state: { state: 'Follower', currentTerm: 1 } },
      sentence: 'At last a heartbeat arrives, and node 2 follows. Term 1 has one leader.',
    },
  ],
};
