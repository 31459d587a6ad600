/** The edits with which a learner follows steps.md, step by step, in each language. */
import type { Edit } from '#content/testing/mutants.ts';

const thrown = (name: string): string => `throw new Error('${name} is not written yet');`;

export const javascript: Edit[][] = [
  [
    [
      thrown('localEvent'),
      ['this.lamport++;', 'this.vector[this.id]++;', 'return { lamport: this.lamport, vector: [...this.vector] };'],
    ],
  ],
  [[thrown('send'), ['const stamp = this.localEvent();', 'return { ...stamp, from: this.id, to: receiver };']]],
  [
    [
      thrown('receive'),
      [
        'this.lamport = Math.max(this.lamport, message.lamport);',
        'this.vector = this.vector.map((own, id) => Math.max(own, message.vector[id]));',
        'return this.localEvent();',
      ],
    ],
  ],
  [
    [
      thrown('simulate'),
      [
        "if (kind === 'local') {",
        '  trace.push({ process, kind, ...nodes[process].localEvent() });',
        `} else ${thrown('simulate')}`,
      ],
    ],
  ],
  [
    [
      `} else ${thrown('simulate')}`,
      [
        "} else if (kind === 'send') {",
        '  const sent = nodes[process].send(take(others));',
        '  queues[sent.to].push({ message: tick, sent });',
        '  trace.push({ process, kind, message: tick, lamport: sent.lamport, vector: sent.vector });',
        `} else ${thrown('simulate')}`,
      ],
    ],
  ],
  [
    [
      thrown('simulate'),
      [
        '{',
        '  const { message, sent } = take(queues[process]);',
        '  trace.push({ process, kind, message, ...nodes[process].receive(sent) });',
        '}',
      ],
    ],
  ],
  [
    [
      thrown('concurrentPairs'),
      'return !less(trace[i].vector, trace[j].vector) && !less(trace[j].vector, trace[i].vector);',
    ],
    [
      'export class Process {',
      [
        'function less(a, b) {',
        '  return a.every((x, i) => x <= b[i]) && a.some((x, i) => x < b[i]);',
        '}',
        'export class Process {',
      ],
    ],
  ],
  [
    [
      thrown('verify'),
      [
        'if (trace[a].process !== trace[b].process) return false;',
        'return trace[a].lamport >= trace[b].lamport || !less(trace[a].vector, trace[b].vector);',
      ],
    ],
  ],
  [
    ['trace[a].process !== trace[b].process', '!past[b].has(a)'],
    [
      '// First work out which events happened before which.',
      [
        'const past = trace.map(() => new Set());',
        'for (const [b, { process, kind, message }] of trace.entries())',
        '  for (const [a, earlier] of trace.slice(0, b).entries())',
        "    if (earlier.process === process || (kind === 'receive' && earlier.message === message))",
        '      past[b] = new Set([...past[b], a, ...past[a]]);',
      ],
    ],
  ],
];

const raised = (name: string): string => `raise NotImplementedError("${name} is not written yet")`;

export const python: Edit[][] = [
  [
    [
      raised('local_event'),
      ['self.lamport += 1', 'self.vector[self.id] += 1', 'return Stamp(self.lamport, self.vector.copy())'],
    ],
  ],
  [[raised('send'), ['stamp = self.local_event()', 'return Message(self.id, receiver, stamp.lamport, stamp.vector)']]],
  [
    [
      raised('receive'),
      [
        'self.lamport = max(self.lamport, message.lamport)',
        'self.vector = [max(pair) for pair in zip(self.vector, message.vector)]',
        'return self.local_event()',
      ],
    ],
  ],
  [
    [
      raised('simulate'),
      [
        'if kind == "local":',
        '    stamp = nodes[process].local_event()',
        '    trace.append(TraceEvent(process, kind, stamp.lamport, stamp.vector))',
        'else:',
        `    ${raised('simulate')}`,
      ],
    ],
  ],
  [
    [
      'else:',
      [
        'elif kind == "send":',
        '    sent = nodes[process].send(take(others))',
        '    queues[sent.receiver].append((tick, sent))',
        '    trace.append(TraceEvent(process, kind, sent.lamport, sent.vector, tick))',
        'else:',
      ],
    ],
  ],
  [
    [
      raised('simulate'),
      [
        'number, sent = take(queues[process])',
        'stamp = nodes[process].receive(sent)',
        'trace.append(TraceEvent(process, kind, stamp.lamport, stamp.vector, number))',
      ],
    ],
  ],
  [
    [
      raised('concurrent_pairs'),
      'return not less(trace[i].vector, trace[j].vector) and not less(trace[j].vector, trace[i].vector)',
    ],
    [
      'def pairs_where(',
      [
        'def less(a: list[int], b: list[int]) -> bool:',
        '    return a != b and all(x <= y for x, y in zip(a, b))',
        'def pairs_where(',
      ],
    ],
  ],
  [
    [
      raised('verify'),
      [
        'if trace[a].process != trace[b].process:',
        '    return False',
        'return trace[a].lamport >= trace[b].lamport or not less(trace[a].vector, trace[b].vector)',
      ],
    ],
  ],
  [
    ['trace[a].process != trace[b].process', 'a not in past[b]'],
    [
      '# First work out which events happened before which.',
      [
        'past: list[set[int]] = [set() for _ in trace]',
        'for b, event in enumerate(trace):',
        '    for a, earlier in enumerate(trace[:b]):',
        '        if earlier.process == event.process or (event.kind == "receive" and earlier.message == event.message):',
        '            past[b] |= past[a] | {a}',
      ],
    ],
  ],
];

const panicked = (name: string): string => `panic("${name} is not written yet")`;
const inCase = (kind: string, ...lines: string[]): Edit => [
  [`case clocks.${kind}:`, `\t${panicked('Simulate')}`],
  [`case clocks.${kind}:`, ...lines],
];

export const go: Edit[][] = [
  [
    [
      panicked('LocalEvent'),
      ['p.lamport++', 'p.vector[p.id]++', 'return clocks.Stamp{Lamport: p.lamport, Vector: slices.Clone(p.vector)}'],
    ],
  ],
  [[panicked('Send'), 'return clocks.Message{From: p.id, To: receiver, Stamp: p.LocalEvent()}']],
  [
    [
      panicked('Receive'),
      [
        'p.lamport = max(p.lamport, m.Lamport)',
        'for id, count := range m.Vector {',
        'p.vector[id] = max(p.vector[id], count)',
        '}',
        'return p.LocalEvent()',
      ],
    ],
  ],
  [inCase('Local', 'event.Stamp = nodes[id].LocalEvent()')],
  [
    inCase(
      'Send',
      'receiver := (id + 1 + pick(processes-1)) % processes',
      'sent := nodes[id].Send(receiver)',
      'queues[receiver] = append(queues[receiver], letter{tick, sent})',
      'event.Stamp, event.MessageID = sent.Stamp, tick',
    ),
  ],
  [
    inCase(
      'Receive',
      'taken, rest := remove(queues[id], pick(len(queues[id])))',
      'queues[id] = rest',
      'event.Stamp, event.MessageID = nodes[id].Receive(taken.message), taken.messageID',
    ),
  ],
  [
    [
      panicked('ConcurrentPairs'),
      'return !less(trace[i].Vector, trace[j].Vector) && !less(trace[j].Vector, trace[i].Vector)',
    ],
    [
      '// remove returns',
      [
        'func less(a, b []int) bool {',
        'for i := range a {',
        'if a[i] > b[i] {',
        'return false',
        '}',
        '}',
        'return !slices.Equal(a, b)',
        '}',
        '// remove returns',
      ],
    ],
  ],
  [
    [
      panicked('Verify'),
      [
        'isBefore := trace[a].Process == trace[b].Process',
        'return isBefore && (trace[a].Lamport >= trace[b].Lamport || !less(trace[a].Vector, trace[b].Vector))',
      ],
    ],
  ],
  [
    ['trace[a].Process == trace[b].Process', 'past[b][a]'],
    [
      '// First work out which events happened before which.',
      [
        'past := make([]map[int]bool, len(trace))',
        'for b, event := range trace {',
        'past[b] = map[int]bool{}',
        'for a, earlier := range trace[:b] {',
        'isItsSend := event.Kind == clocks.Receive && earlier.Kind == clocks.Send && earlier.MessageID == event.MessageID',
        'if isItsSend || earlier.Process == event.Process {',
        'past[b][a] = true',
        'maps.Copy(past[b], past[a])',
        '}',
        '}',
        '}',
      ],
    ],
    ['"slices"', ['"maps"', '"slices"']],
  ],
];
