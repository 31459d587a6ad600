/** Mutants that simulate impossible traces: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'longest-vector-of-the-module': {
    of: 'class-and-loops.ts',
    killedBy: 'stamps-well-formed',
    bug: 'A vector of zeros is kept for the next call, which may have fewer processes.',
    edits: [
      ['export class Process {', ['const zeros: number[] = [];', '', 'export class Process {']],
      [
        'this.vector = new Array(processCount).fill(0);',
        ['while (zeros.length < processCount) zeros.push(0);', 'this.vector = zeros.slice();'],
      ],
    ],
  },
  'rounds-to-the-next-process': {
    of: 'class-and-loops.ts',
    killedBy: 'trace-well-formed',
    bug: 'Rounds instead of taking the floor: a number just below 1 picks a process that is not there.',
    edits: [
      [
        'const process = pick(processes);',
        [
          'const process = Math.min(Math.round(random() * processes), processes);',
          'if (process === processes) {',
          "  trace.push({ process, kind: 'local', ...new Process(0, processes).localEvent() });",
          '  continue;',
          '}',
        ],
      ],
    ],
  },
  'trace-line-without-number': {
    of: 'plain-prototypes.js',
    killedBy: 'trace-well-formed',
    bug: 'Only sends carry their message number.',
    edits: [
      ['{ number, message }', '{ message }'],
      ['message: number, lamport', 'lamport'],
    ],
  },
  'delivers-at-once': {
    of: 'class-and-loops.ts',
    killedBy: 'one-event-per-tick',
    bug: 'A send is received in the same tick, as two events.',
    edits: [
      [
        'queues[to].push({ id: nextId, message });',
        'trace.push({ process, kind, message: nextId, lamport: message.lamport, vector: message.vector.slice() });',
      ],
      ['process, kind, message: nextId++', "process: to, kind: 'receive', message: nextId++"],
      ['lamport: message.lamport, vector: message.vector.slice()', '...nodes[to].receive(message)'],
    ],
  },
  'idle-ticks': {
    of: 'plain-prototypes.js',
    killedBy: 'one-event-per-tick',
    bug: 'A tick in which the choice is impossible passes without an event.',
    edits: [
      ['while (trace.length < ticks) {', 'for (let tick = 0; tick < ticks; tick++) {'],
      [
        'if (dice < 1 / 3 && inbox[at].length > 0) {',
        ['if (dice < 1 / 3) {', '  if (inbox[at].length === 0) continue;'],
      ],
    ],
  },
  'numbers-per-sender': {
    of: 'immutable-values.ts',
    killedBy: 'message-numbers-are-unique',
    bug: 'Every process numbers its own messages from 0.',
    edits: [
      [
        'mail = [...mail, { number: tick, message }];',
        ['const number = message.vector[process]! - 1;', 'mail = [...mail, { number, message }];'],
      ],
      ['message: tick', 'message: number'],
    ],
  },
  'receive-gets-its-own-number': {
    of: 'draw-again.js',
    killedBy: 'receive-follows-send',
    bug: 'A receive is numbered anew, so nobody can tell which send it belongs to.',
    edits: [['message: chosen.number', 'message: numbers++']],
  },
  broadcasts: {
    of: 'plain-prototypes.js',
    killedBy: 'delivered-once',
    bug: 'A send is queued for everybody else instead of for one.',
    edits: [
      [
        'inbox[to].push({ number: trace.length, message });',
        'inbox.forEach((queue, i) => i !== at && queue.push({ number: trace.length, message }));',
      ],
    ],
  },
  'stays-in-the-queue': {
    of: 'class-and-loops.ts',
    killedBy: 'delivered-once',
    bug: 'A message that was received stays queued.',
    edits: [
      ['queues[process].splice(pick(queues[process].length), 1)[0]', 'queues[process][pick(queues[process].length)]'],
    ],
  },
  'may-send-to-itself': {
    of: 'plain-prototypes.js',
    killedBy: 'never-to-its-sender',
    bug: 'The receiver is any process, the sender included.',
    edits: [
      ['let to = Math.floor(random() * (processes - 1));', 'const to = Math.floor(random() * processes);'],
      ['if (to >= at) to++;', ''],
    ],
  },
  'sends-when-alone': {
    of: 'class-and-loops.ts',
    killedBy: 'never-to-its-sender',
    bug: 'Where there is nobody else it sends all the same, and never receives that.',
    edits: [
      ["if (processes > 1) choices.push('send');", "choices.push('send');"],
      ['queues[process].length > 0', 'processes > 1 && queues[process].length > 0'],
    ],
  },
  'chance-of-its-own': {
    of: 'draw-again.js',
    killedBy: 'same-sequence-same-trace',
    bug: 'The kind of event is drawn with Math.random().',
    edits: [['die(3)', 'Math.floor(Math.random() * 3)']],
  },
  'numbers-go-on-after-a-run': {
    of: 'class-and-loops.ts',
    killedBy: 'same-sequence-same-trace',
    bug: 'The message counter lives in the module and is not set back.',
    edits: [
      ['export function simulate', ['let nextId = 0;', '', 'export function simulate']],
      ['let nextId = 0;', ''],
    ],
  },
  'processes-of-the-first-call': {
    of: 'class-and-loops.ts',
    killedBy: 'same-sequence-same-trace',
    bug: 'The list of processes to draw from is built once, for the first call.',
    edits: [
      ['export function simulate', ['let ids: number[] | undefined;', '', 'export function simulate']],
      [
        'const process = pick(processes);',
        ['ids ??= nodes.map((_, id) => id);', 'const process = ids[pick(ids.length)] % processes;'],
      ],
    ],
  },
  'zeros-of-the-first-call': {
    of: 'class-and-loops.ts',
    killedBy: 'same-sequence-same-trace',
    bug: 'A vector of zeros is built once, for the first number of processes.',
    edits: [
      ['export class Process {', ['let zeros: number[] | undefined;', '', 'export class Process {']],
      [
        'queues.push([]);',
        ['queues.push([]);', 'zeros ??= new Array(processes).fill(0);', 'nodes[id].vector = zeros.slice();'],
      ],
    ],
  },
  'chance-picks-the-message': {
    of: 'class-and-loops.ts',
    killedBy: 'same-sequence-same-trace',
    bug: 'Math.random() picks which queued message is received.',
    edits: [
      ['splice(pick(queues[process].length), 1)', 'splice(Math.floor(Math.random() * queues[process].length), 1)'],
    ],
  },
  'room-for-1500-counters': {
    of: 'class-and-loops.ts',
    killedBy: 'one-event-per-tick',
    bug: 'A trace ends once its vectors have 1,500 entries, which takes a long run with many processes.',
    edits: [['tick < ticks;', 'tick < ticks && tick * processes < 1500;']],
  },
});
