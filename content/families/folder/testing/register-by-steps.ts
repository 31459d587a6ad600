/** The edits with which a learner follows the quorum register's steps.md. */
import type { Edit } from '#content/testing/mutants.ts';

const receive = 'receive(from, message) {';
const newCopy = (from: string): string => `const copy = { value, counter: ${from}.counter + 1, tieBreak: request };`;

export const javascript: Edit[][] = [
  [
    ['this.environment = environment;', ['this.environment = environment;', 'this.value = null;']],
    ['read(request) {}', ['read(request) {', '  this.environment.reply(request, this.value);', '}']],
    [
      'write(request, value) {}',
      ['write(request, value) {', '  this.value = value;', '  this.environment.reply(request, null);', '}'],
    ],
  ],
  [
    [
      'this.value = null;',
      ['this.value = null;', 'this.nodes = [environment.id, ...environment.peers];', 'this.open = new Map();'],
    ],
    [
      ['this.value = value;', 'this.environment.reply(request, null);'],
      [
        "this.ask({ type: 'store', request, value });",
        '}',
        'ask(question) {',
        'const round = { question, heard: 0 };',
        'this.open.set(question.request, round);',
        'for (const to of this.nodes) this.environment.send(to, question);',
      ],
    ],
    [
      `${receive}}`,
      [
        receive,
        '  const { type, request } = message;',
        '  const round = this.open.get(request);',
        "  if (type === 'store') {",
        '    this.value = message.value;',
        "    this.environment.send(from, { type: 'stored', request });",
        "  } else if (type === 'stored') {",
        '    if (++round.heard === this.nodes.length) this.environment.reply(request, null);',
        '  }',
        '}',
      ],
    ],
  ],
  [
    [
      'export class Node {',
      ['const isNewer = (a, b) => (a.counter - b.counter || a.tieBreak - b.tieBreak) > 0;', 'export class Node {'],
    ],
    ['this.value = null;', 'this.copy = { value: null, counter: 0, tieBreak: 0 };'],
    ['request, this.value)', 'request, this.copy.value)'],
    [
      "this.ask({ type: 'store', request, value });",
      [newCopy('this.copy'), "this.ask({ type: 'store', request, copy });"],
    ],
    ['this.value = message.value;', ['if (isNewer(message.copy, this.copy)) {', '  this.copy = message.copy;', '}']],
  ],
  [
    ['this.environment.reply(request, this.copy.value);', "this.ask({ type: 'query', request, value: null });"],
    [
      [newCopy('this.copy'), "this.ask({ type: 'store', request, copy });"],
      "this.ask({ type: 'query', request, value });",
    ],
    ['heard: 0', 'heard: 0, newest: this.copy'],
    [
      "} else if (type === 'stored'",
      [
        "} else if (type === 'query') {",
        "  this.environment.send(from, { type: 'found', request, copy: this.copy });",
        "} else if (type === 'found') {",
        '  if (isNewer(message.copy, round.newest)) round.newest = message.copy;',
        '  if (++round.heard < this.nodes.length) return;',
        '  const { value } = round.question;',
        `  ${newCopy('round.newest')}`,
        '  if (value === null) this.environment.reply(request, round.newest.value);',
        "  else this.ask({ type: 'store', request, copy });",
        "} else if (type === 'stored'",
      ],
    ],
  ],
  [
    ['heard: 0', 'heard: new Set()'],
    ["type === 'found'", "type === 'found' && round?.question.type === 'query'"],
    ["type === 'stored'", "type === 'stored' && round"],
    ['++round.heard < this.nodes.length', '!this.completes(from, round)'],
    ['++round.heard === this.nodes.length', 'this.completes(from, round)'],
    [
      'ask(question) {',
      [
        'completes(from, round) {',
        '  round.heard.add(from);',
        '  if (round.heard.size < this.nodes.length) return false;',
        '  this.open.delete(round.question.request);',
        '  return true;',
        '}',
        'ask(question) {',
      ],
    ],
  ],
  [
    [
      'for (const to of this.nodes) this.environment.send(to, question);',
      [
        'this.repeat(round);',
        '}',
        'repeat(round) {',
        'if (this.open.get(round.question.request) !== round) return;',
        'for (const to of this.nodes) if (!round.heard.has(to)) this.environment.send(to, round.question);',
        'this.environment.setTimer(250, () => this.repeat(round));',
      ],
    ],
  ],
  [
    ['size < this.nodes.length', 'size <= this.nodes.length / 2'],
    [
      'this.environment.reply(request, round.newest.value);',
      "this.ask({ type: 'store', request, copy: round.newest, isRead: true });",
    ],
    ['reply(request, null)', 'reply(request, round.question.isRead ? round.question.copy.value : null)'],
  ],
  [
    ['this.copy = { value: null', 'this.copy = environment.disk.load() ?? { value: null'],
    ['this.copy = message.copy;', ['this.copy = message.copy;', 'this.environment.disk.save(this.copy);']],
  ],
];
