import type { Script } from '#content/opening/script.ts';

export const script: Script = {
  paragraphs: [
    'Computers’ clocks never quite agree, so in their logs an answer can precede its question. Logical clocks order things by cause.',
    'A **process** is a running program. An **event** is its local work, a send or a receive. Each process counts its events, and messages carry the count. This **Lamport time** is always smaller for a cause than for its effect.',
    'A smaller time proves no cause, but a **vector**, with one count per process, can. It also reveals **concurrent** events: neither influenced the other. Both clocks make an event’s **stamp**.',
  ],
  concepts: ['happens-before', 'vector-clocks'],
  caption: 'An answer overtakes its question',
  solution: 'class-and-loops.ts',
  rule: 'merge-takes-maximum',
  schedule: [
    { kind: 'processes', count: 3 },
    { kind: 'send', at: 0, process: 0, to: 2, message: 0, arrivesAt: 6 },
    { kind: 'send', at: 1, process: 0, to: 1, message: 1, arrivesAt: 2 },
    { kind: 'local', at: 3, process: 2 },
    { kind: 'send', at: 4, process: 1, to: 2, message: 2, arrivesAt: 5 },
  ],
  steps: [
    {
      event: { node: 0, kind: 'send', message: { to: 2 }, state: { lamport: 1, vector: [1, 0, 0] } },
      sentence: 'Process 0 sends process 2 a question, stamped 1 and [1,0,0]. The network delays it.',
    },
    {
      event: { node: 0, kind: 'send', message: { to: 1 }, state: { lamport: 2, vector: [2, 0, 0] } },
      sentence: 'It asks process 1 too. Every event adds one to its own counts.',
    },
    {
      event: { node: 1, kind: 'receive', state: { lamport: 3, vector: [2, 1, 0] } },
      sentence: 'Process 1 takes the larger Lamport time, the message’s 2, and adds one.',
    },
    {
      event: { node: 2, kind: 'local', state: { lamport: 1, vector: [0, 0, 1] } },
      sentence: 'Process 2 works alone. [0,0,1] and [2,1,0] each have a larger entry, so they are concurrent.',
    },
    {
      event: { node: 1, kind: 'send', message: { to: 2 }, state: { vector: [2, 2, 0] } },
      sentence: 'Process 1 sends its answer to process 2, with [2,2,0].',
    },
    {
      event: { node: 2, kind: 'receive', message: { from: 1 }, state: { vector: [2, 2, 2] } },
      sentence: 'Process 2 takes the larger of each entry, then adds one to its own.',
    },
    {
      event: { node: 2, kind: 'receive', message: { from: 0, body: { vector: [1, 0, 0] } } },
      sentence: 'The question arrives last, but [1,0,0] nowhere exceeds the answer’s [2,2,0], so it was sent first.',
    },
  ],
};
