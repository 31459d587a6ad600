/** Mutants that advance their clocks wrongly: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'receive-does-not-tick': {
    of: 'class-and-loops.ts',
    killedBy: 'own-entry-counts-events',
    bug: 'A receive merges and does not count as an event of its own.',
    edits: [
      [
        'return this.tick(message.lamport);',
        [
          'this.lamport = Math.max(this.lamport, message.lamport) + 1;',
          'return { lamport: this.lamport, vector: this.vector.slice() };',
        ],
      ],
    ],
  },
  'receive-ticks-twice': {
    of: 'plain-prototypes.js',
    killedBy: 'own-entry-counts-events',
    bug: 'A receive adds one with the merge and one more as a local event.',
    edits: [
      [
        'message.vector.forEach((entry, i) => {',
        ['this.vector[this.id] += 1;', 'message.vector.forEach((entry, i) => {'],
      ],
    ],
  },
  'send-does-not-tick': {
    of: 'private-fields.ts',
    killedBy: 'own-entry-counts-events',
    bug: 'A send is stamped with the clocks as they are.',
    edits: [['...this.localEvent()', 'lamport: ++this.#lamport, vector: this.vector']],
  },
  'vector-of-bytes': {
    of: 'private-fields.ts',
    killedBy: 'own-entry-counts-events',
    bug: "A vector's entries are bytes: after 255 events comes 0.",
    edits: [
      ['readonly #entries: Uint32Array;', 'readonly #entries: Uint8Array;'],
      ['new Uint32Array(size)', 'new Uint8Array(size)'],
    ],
  },
  'clocks-shared-by-a-module': {
    of: 'class-and-loops.ts',
    killedBy: 'only-own-entry-moves',
    bug: 'The vector lives in the module: processes share it, except in a simulation, which gives each its own.',
    edits: [
      ['queues.push([]);', ['queues.push([]);', 'nodes[id].vector = new Array(processes).fill(0);']],
      ['vector: number[];', ['vector: number[];', 'private static shared = new Map<number, number[]>();']],
      [
        'this.vector = new Array(processCount).fill(0);',
        [
          'if (id === 0 || !Process.shared.has(processCount)) Process.shared.set(processCount, new Array(processCount).fill(0));',
          'this.vector = Process.shared.get(processCount)!;',
        ],
      ],
    ],
  },
  'expects-its-message-to-arrive': {
    of: 'class-and-loops.ts',
    killedBy: 'only-own-entry-moves',
    bug: 'A send also counts the receive that it will cause.',
    edits: [['send(receiver: number): Message {', ['send(receiver: number): Message {', '  this.vector[receiver]++;']]],
  },
  'ticks-the-receivers-entry': {
    of: 'inheritance.ts',
    killedBy: 'only-own-entry-moves',
    bug: 'A send adds to the entry of the process it is for.',
    edits: [
      [
        ['send(receiver: number): Message {', '  this.next(this.lamport);'],
        ['send(receiver: number): Message {', '  this.lamport++;', '  this.vector[receiver]++;'],
      ],
    ],
  },
  'trace-shares-the-live-vector': {
    of: 'inheritance.ts',
    killedBy: 'only-own-entry-moves',
    bug: 'The trace’s lines hold the live vector of their process, though stamps are copies.',
    edits: [['node.localEvent()', 'node.localEvent(), vector: node.vector']],
  },
  'vector-on-the-prototype': {
    of: 'plain-prototypes.js',
    killedBy: 'only-own-entry-moves',
    bug: 'The vector belongs to the prototype: all processes of a simulation count in the same one.',
    edits: [
      [
        ['this.vector = [];', 'for (let i = 0; i < processCount; i++) this.vector.push(0);'],
        'if (id === 0 || !this.vector) Process.prototype.vector = new Array(processCount).fill(0);',
      ],
    ],
  },
  'delivers-an-empty-message': {
    of: 'immutable-values.ts',
    killedBy: 'merge-takes-maximum',
    bug: 'The simulation delivers the message with the sender’s entry alone.',
    edits: [
      [
        'node.receive(taken.message)',
        'node.receive({ ...taken.message, vector: taken.message.vector.map((entry, i) => (i === taken.message.from ? entry : 0)) })',
      ],
    ],
  },
  'ignores-process-zero': {
    of: 'class-and-loops.ts',
    killedBy: 'merge-takes-maximum',
    bug: 'The sender 0 is taken for no sender, and what it says is not learnt.',
    edits: [['i < this.vector.length', 'message.from && i < this.vector.length']],
  },
  'merge-adds': {
    of: 'draw-again.js',
    killedBy: 'merge-takes-maximum',
    bug: 'Entries are added up where the larger one should be taken.',
    edits: [
      [
        'return this.#next(message);',
        [
          'const vector = message.vector.map((entry, i) => (i === this.me ? 0 : entry + this.vector[i]));',
          'return this.#next({ lamport: message.lamport, vector });',
        ],
      ],
    ],
  },
  'merge-only-when-newer': {
    of: 'plain-prototypes.js',
    killedBy: 'merge-takes-maximum',
    bug: 'A message whose sum is smaller than the own is taken for old news and not merged.',
    edits: [
      [
        'message.vector.forEach((entry, i) => {',
        [
          'const sum = (vector) => vector.reduce((a, b) => a + b, 0);',
          'const news = sum(message.vector) > sum(this.vector) ? message.vector : this.vector;',
          'news.forEach((entry, i) => {',
        ],
      ],
    ],
  },
  'merge-skips-the-last-entry': {
    of: 'class-and-loops.ts',
    killedBy: 'merge-takes-maximum',
    bug: 'The loop that merges ends one entry too early.',
    edits: [['i < this.vector.length', 'i < this.vector.length - 1']],
  },
  'merges-only-newer-messages': {
    of: 'immutable-values.ts',
    killedBy: 'merge-takes-maximum',
    bug: 'A message with a smaller Lamport time than the own is taken for old news and not merged.',
    edits: [
      [
        'zip(this.vector, message.vector, Math.max)',
        'message.lamport < this.lamport ? this.vector : zip(this.vector, message.vector, Math.max)',
      ],
    ],
  },
  'merges-only-the-senders-entry': {
    of: 'plain-prototypes.js',
    killedBy: 'merge-takes-maximum',
    bug: 'Only what the sender says about itself is learnt, so nothing travels through a third process.',
    edits: [['entry > this.vector[i]', 'i === message.from && entry > this.vector[i]']],
  },
  'own-vector-overwritten': {
    of: 'immutable-values.ts',
    killedBy: 'merge-takes-maximum',
    bug: 'A receive takes over the message’s vector and forgets what only it knew.',
    edits: [['zip(this.vector, message.vector, Math.max)', 'message.vector.with(this.id, this.vector[this.id]!)']],
  },
  'senders-entry-overwritten': {
    of: 'private-fields.ts',
    killedBy: 'merge-takes-maximum',
    bug: 'The sender’s entry is taken as it comes: an overtaken message takes knowledge away.',
    edits: [
      ['get(owner: number): number {', 'set(owner: number, entry: number): void {'],
      ['return this.#entries[owner]!;', 'this.#entries[owner] = entry;'],
      ['{ lamport, vector }', '{ from, lamport, vector }'],
      ['return this.localEvent();', ['this.#vector.set(from, vector[from]!);', 'return this.localEvent();']],
    ],
  },
  'lamport-is-the-largest-entry': {
    of: 'private-fields.ts',
    killedBy: 'lamport-advances-by-one',
    bug: 'The Lamport counter is read from the vector, as its largest entry.',
    edits: [
      [
        ['this.#lamport++;', 'this.#vector.tick(this.#id);'],
        ['this.#vector.tick(this.#id);', 'this.#lamport = Math.max(...this.vector);'],
      ],
    ],
  },
  'lamport-is-the-sum': {
    of: 'inheritance.ts',
    killedBy: 'lamport-advances-by-one',
    bug: 'After a local event the Lamport counter is set to the sum of the vector.',
    edits: [
      [
        ['this.next(this.lamport);', 'return this.snapshot();'],
        ['this.next(this.lamport);', 'this.lamport = this.vector.reduce((a, b) => a + b);', 'return this.snapshot();'],
      ],
    ],
  },
  'lamport-still-on-send': {
    of: 'draw-again.js',
    killedBy: 'lamport-advances-by-one',
    bug: 'A send does not move the Lamport counter.',
    edits: [
      ['send(to) {', ['send(to) {', '  const stamp = this.localEvent();', '  this.lamport -= 1;']],
      ['this.localEvent()', 'stamp, lamport: this.lamport'],
    ],
  },
  'increments-before-the-maximum': {
    of: 'plain-prototypes.js',
    killedBy: 'lamport-exceeds-both',
    bug: 'The counter is incremented first and the maximum taken afterwards: a receive can equal its send.',
    edits: [
      [
        'this.lamport = (message.lamport > this.lamport ? message.lamport : this.lamport) + 1;',
        ['this.lamport += 1;', 'if (message.lamport > this.lamport) this.lamport = message.lamport;'],
      ],
    ],
  },
  'lamport-counts-own-events': {
    of: 'private-fields.ts',
    killedBy: 'lamport-exceeds-both',
    bug: 'The Lamport counter ignores what a message says.',
    edits: [
      ['{ lamport, vector }', '{ vector }'],
      ['this.#lamport = Math.max(this.#lamport, lamport);', ''],
    ],
  },
  'lamport-taken-from-the-message': {
    of: 'immutable-values.ts',
    killedBy: 'lamport-exceeds-both',
    bug: 'The counter continues from the message, even when the receiver was further.',
    edits: [['Math.max(this.lamport, message.lamport)', 'message.lamport']],
  },
  'lamport-ticks-twice-on-receive': {
    of: 'class-and-loops.ts',
    killedBy: 'lamport-exceeds-both',
    bug: 'The receive adds one for the message and one for itself.',
    edits: [['this.tick(message.lamport)', 'this.tick(Math.max(this.lamport, message.lamport) + 1)']],
  },
});
