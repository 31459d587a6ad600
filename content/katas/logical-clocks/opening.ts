import type { Script } from '#content/opening/script.ts';

export const script: Script = {
  paragraphs: [
    'Two computers’ clocks never quite agree, so in their logs an answer can come before its question. Logical clocks ignore the time of day, and order things by cause.',
    'A **process** is one running program. An **event** is one thing that it does: local work, a send or a receive. Each process counts its events, and its messages carry the count. A receiver continues from the larger count, plus one. This **Lamport time** is always smaller for a cause than for its effect, but a smaller time does not prove a cause.',
    'A **vector**, with one count per process, can prove it. It also reveals **concurrent** events, where neither could have influenced the other. An event’s Lamport time and vector are its **stamp**.',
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
      sentence:
        'Process 0 sends a question to process 2, stamped with Lamport time 1 and vector [1,0,0], but the network delays it.',
    },
    {
      event: { node: 0, kind: 'send', message: { to: 1 }, state: { lamport: 2, vector: [2, 0, 0] } },
      sentence:
        'It asks process 1 too, and like every event, that adds one to its Lamport time and to its own entry in the vector.',
    },
    {
      event: { node: 1, kind: 'receive', state: { lamport: 3, vector: [2, 1, 0] } },
      sentence:
        'Process 1 takes the larger of its Lamport time 0 and the message’s 2, and adds one, so the receive is later than both.',
    },
    {
      event: { node: 2, kind: 'local', state: { lamport: 1, vector: [0, 0, 1] } },
      sentence:
        'Process 2 works alone: its Lamport time 1 is less than 3, but [0,0,1] and [2,1,0] each have a larger entry, so the events are concurrent.',
    },
    {
      event: { node: 1, kind: 'send', message: { to: 2 }, state: { vector: [2, 2, 0] } },
      sentence:
        'Process 1 sends its answer to process 2 with [2,2,0]: it knows of two events at process 0, and two of its own.',
    },
    {
      event: { node: 2, kind: 'receive', message: { from: 1 }, state: { vector: [2, 2, 2] } },
      sentence:
        'The answer arrives before the question, and process 2 takes the larger value of each entry, then adds one to its own.',
    },
    {
      event: { node: 2, kind: 'receive', message: { from: 0, body: { vector: [1, 0, 0] } } },
      sentence:
        'The question arrives last, but no entry of its [1,0,0] exceeds the answer’s [2,2,0], so process 2 can tell that it was sent first.',
    },
  ],
};
