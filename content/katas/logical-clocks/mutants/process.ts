/** Mutants that stamp events and messages wrongly: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'starts-at-one': {
    of: 'class-and-loops.ts',
    killedBy: 'clocks-start-at-zero',
    bug: 'The vector starts with a one in its own entry, as if being made were an event.',
    edits: [
      [
        'this.vector = new Array(processCount).fill(0);',
        ['this.vector = new Array(processCount).fill(0);', 'this.vector[id] = 1;'],
      ],
    ],
  },
  'one-entry-too-many': {
    of: 'private-fields.ts',
    killedBy: 'stamps-well-formed',
    bug: 'Processes are thought to be numbered from 1, so the vector has room for one more.',
    edits: [['new VectorClock(processCount)', 'new VectorClock(processCount + 1)']],
  },
  'vector-by-name': {
    of: 'draw-again.js',
    killedBy: 'stamps-well-formed',
    bug: 'The vector handed out is an object keyed by process, not an array.',
    edits: [['lamport: this.lamport, vector: this.vector', 'lamport: this.lamport, vector: { ...this.vector }']],
  },
  'vector-grows-on-demand': {
    of: 'plain-prototypes.js',
    killedBy: 'stamps-well-formed',
    bug: 'The vector starts empty and grows as processes are heard of.',
    edits: [
      ['for (let i = 0; i < processCount; i++) this.vector.push(0);', ''],
      ['this.vector[this.id] += 1;', 'this.vector[this.id] = (this.vector[this.id] || 0) + 1;'],
    ],
  },
  'from-and-to-swapped': {
    of: 'immutable-values.ts',
    killedBy: 'message-names-both-ends',
    bug: 'The message names its ends the wrong way round.',
    edits: [
      ['from: this.id, to: receiver', 'from: receiver, to: this.id'],
      ['message.to === process', 'message.from === process'],
    ],
  },
  'live-vector-in-messages': {
    of: 'plain-prototypes.js',
    killedBy: 'stamps-never-change',
    bug: 'Only messages carry the live vector: what the sender does next reaches messages in flight.',
    edits: [
      [
        'return Object.assign(this.localEvent(), { from: this.id, to: receiver });',
        ['this.localEvent();', 'return { lamport: this.lamport, vector: this.vector, from: this.id, to: receiver };'],
      ],
    ],
  },
  'live-vector-in-stamps': {
    of: 'class-and-loops.ts',
    killedBy: 'stamps-never-change',
    bug: 'Stamps share the live vector, so later events rewrite earlier ones.',
    edits: [['this.vector.slice()', 'this.vector']],
  },
  'one-message-per-receiver': {
    of: 'draw-again.js',
    killedBy: 'stamps-never-change',
    bug: 'The message to a receiver is kept and filled anew by the next send to it.',
    edits: [
      [
        'return { ...this.localEvent(), from: this.me, to };',
        [
          'this.sent ??= new Map();',
          'if (!this.sent.has(to)) this.sent.set(to, { from: this.me, to });',
          'return Object.assign(this.sent.get(to), this.localEvent());',
        ],
      ],
    ],
  },
  'one-stamp-object-reused': {
    of: 'private-fields.ts',
    killedBy: 'stamps-never-change',
    bug: 'One stamp object is kept and filled anew for every event.',
    edits: [
      ['#lamport = 0;', ['#lamport = 0;', 'readonly #stamp: Stamp = { lamport: 0, vector: [] };']],
      [
        'return { lamport: this.lamport, vector: this.vector };',
        'return Object.assign(this.#stamp, { lamport: this.lamport, vector: this.vector });',
      ],
    ],
  },
  'keeps-the-messages-vector': {
    of: 'draw-again.js',
    killedBy: 'message-left-as-received',
    bug: 'The merged vector is built in the message and then used as the own one.',
    edits: [
      [
        'receive(message) {',
        ['receive(message) {', '  message.lamport = Math.max(this.lamport, message.lamport) + 1;'],
      ],
      ['this.#next(message)', 'this.#next({ lamport: message.lamport - 1, vector: message.vector })'],
    ],
  },
  'merges-into-the-message': {
    of: 'class-and-loops.ts',
    killedBy: 'message-left-as-received',
    bug: 'The maximum is taken into the message, and a copy of that becomes the clock.',
    edits: [
      [
        'if (message.vector[i] > this.vector[i]) this.vector[i] = message.vector[i];',
        'message.vector[i] = Math.max(message.vector[i], this.vector[i]);',
      ],
      [
        'return this.tick(message.lamport);',
        ['this.vector = message.vector.slice();', 'return this.tick(message.lamport);'],
      ],
    ],
  },
  'send-stamped-before-it-happened': {
    of: 'inheritance.ts',
    killedBy: 'stamp-is-clock-after-event',
    bug: 'Only a send is stamped with what was known before it.',
    edits: [
      [
        ['this.next(this.lamport);', 'return { from: this.id, to: receiver, ...this.snapshot() };'],
        [
          'const message = { from: this.id, to: receiver, ...this.snapshot() };',
          'this.next(this.lamport);',
          'return message;',
        ],
      ],
    ],
  },
  'stamps-before-ticking': {
    of: 'plain-prototypes.js',
    killedBy: 'stamp-is-clock-after-event',
    bug: 'The stamp is taken before the clocks move.',
    edits: [
      [
        ['this.lamport += 1;', 'this.vector[this.id] += 1;', 'return this.stamp();'],
        ['const stamp = this.stamp();', 'this.lamport += 1;', 'this.vector[this.id] += 1;', 'return stamp;'],
      ],
    ],
  },
});
