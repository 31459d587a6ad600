/** Mutants that verify wrongly: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'notes-on-the-trace': {
    of: 'class-and-loops.ts',
    killedBy: 'trace-left-as-given',
    bug: 'Writes its index on every event of the trace that it was given.',
    edits: [
      [
        'const before: boolean[][] = trace.map(() => new Array(n).fill(false));',
        [
          'trace.forEach((event, index) => Object.assign(event, { index }));',
          'const before: boolean[][] = trace.map(() => new Array(n).fill(false));',
        ],
      ],
    ],
  },
  'causes-of-an-older-trace': {
    of: 'class-and-loops.ts',
    killedBy: 'verify-reports-only-faults',
    bug: 'What happened before what is kept in the module, by index: of another trace it may be wrong.',
    edits: [
      ['export function verify', ['const before: boolean[][] = [];', '', 'export function verify']],
      ['const before: boolean[][] = trace.map(() => new Array(n).fill(false));', ''],
      ['for (let b = a + 1; b < n; b++) {', ['before[a] ??= [];', 'for (let b = a + 1; b < n; b++) {']],
      ['before[a][b] = sameProcess || delivery;', 'if (sameProcess || delivery) before[a][b] = true;'],
    ],
  },
  'verify-by-trace-order': {
    of: 'immutable-values.ts',
    killedBy: 'verify-reports-only-faults',
    bug: 'The order of the trace is taken for happened-before.',
    edits: [['[previous, sent]', '[index - 1]']],
  },
  'verify-in-thirty-two-bits': {
    of: 'inheritance.ts',
    killedBy: 'verify-reports-only-faults',
    bug: 'Reachable events are bits of a number, and only 32 fit: event 32 looks like event 0.',
    edits: [
      [
        "// Bit b of reach[a] says that a happened before b: traces may be longer than 32 events, so bits are BigInt's.",
        '',
      ],
      ['const reach: bigint[] = trace.map(() => 0n);', 'const reach: number[] = trace.map(() => 0);'],
      ['(1n << BigInt(b))', '(1 << b)'],
      ['(reach[a] >> BigInt(b)) & 1n', '(reach[a] >> b) & 1'],
    ],
  },
  'verify-reads-the-converse': {
    of: 'inheritance.ts',
    killedBy: 'verify-reports-only-faults',
    bug: 'L(a) < L(b) is read as: a happened before b, so b’s vector must be greater.',
    edits: [
      ['if ((reach[a] >> BigInt(b)) & 1n', 'if (((reach[a] >> BigInt(b)) & 1n || trace[a].lamport < trace[b].lamport)'],
    ],
  },
  'verify-takes-the-next-receive': {
    of: 'draw-again.js',
    killedBy: 'verify-reports-only-faults',
    bug: 'A receive is matched with the latest send to anybody, as if messages could not overtake one another.',
    edits: [
      [
        "earlier.find((other) => other.kind === 'send' && other.message === event.message)",
        "earlier.findLast((other) => other.kind === 'send' && other.process !== event.process)",
      ],
    ],
  },
  'verify-wants-lost-messages': {
    of: 'draw-again.js',
    killedBy: 'verify-reports-only-faults',
    bug: 'A send whose receive is not in the trace is reported with itself.',
    edits: [
      [
        'for (const cause of past(event)) {',
        [
          "if (event.kind === 'send' && !trace.some((other) => other.kind === 'receive' && other.message === event.message)) bad.push([b, b]);",
          'for (const cause of past(event)) {',
        ],
      ],
    ],
  },
  'verify-allows-equal': {
    of: 'class-and-loops.ts',
    killedBy: 'verify-reports-every-fault',
    bug: 'Equal Lamport counters are taken for an order.',
    edits: [['trace[a].lamport < trace[b].lamport', 'trace[a].lamport <= trace[b].lamport']],
  },
  'verify-forgets-event-zero': {
    of: 'plain-prototypes.js',
    killedBy: 'verify-reports-every-fault',
    bug: 'Index 0 is taken for “no event yet”: the edge from the very first event is missing.',
    edits: [['event.process in last', 'last[event.process]']],
  },
  'verify-forgets-message-zero': {
    of: 'draw-again.js',
    killedBy: 'verify-reports-every-fault',
    bug: 'A message numbered 0 is taken for none.',
    edits: [
      ["event.kind === 'receive'", 'event.message'],
      ["other.kind === 'send' && other.message === event.message", 'other.message === event.message'],
    ],
  },
  'verify-ignores-messages': {
    of: 'private-fields.ts',
    killedBy: 'verify-reports-every-fault',
    bug: 'The edge from a send to its receive is left out.',
    edits: [
      ['const sent = new Map<number, number[]>();', ''],
      ['{ process, kind, message }', '{ process }'],
      ["if (kind === 'receive') clock.merge(sent.get(message!)!);", ''],
      ["if (kind === 'send') sent.set(message!, stamp);", ''],
    ],
  },
  'verify-not-transitive': {
    of: 'class-and-loops.ts',
    killedBy: 'verify-reports-every-fault',
    bug: 'Only process order and messages are followed, one step each.',
    edits: [
      [
        [
          'for (let k = 0; k < n; k++)',
          '  for (let a = 0; a < k; a++) if (before[a][k]) for (let b = k + 1; b < n; b++) if (before[k][b]) before[a][b] = true;',
        ],
        '',
      ],
    ],
  },
  'verify-only-lamport': {
    of: 'inheritance.ts',
    killedBy: 'verify-reports-every-fault',
    bug: 'Vectors are never looked at.',
    edits: [
      [
        [
          'if ((reach[a] >> BigInt(b)) & 1n && !(trace[a].lamport < trace[b].lamport && happenedBefore(trace[a], trace[b])))',
          '  answer.push([a, b]);',
        ],
        'if ((reach[a] >> BigInt(b)) & 1n && !(trace[a].lamport < trace[b].lamport)) answer.push([a, b]);',
      ],
    ],
  },
  'verify-only-neighbours': {
    of: 'draw-again.js',
    killedBy: 'verify-reports-every-fault',
    bug: 'Only the direct causes of an event are compared with it.',
    edits: [['direct.flatMap((cause) => [cause, ...past(cause)])', 'direct']],
  },
  'verify-only-vectors': {
    of: 'immutable-values.ts',
    killedBy: 'verify-reports-every-fault',
    bug: 'Lamport counters are never looked at.',
    edits: [['a.lamport < b.lamport && compare(a.vector, b.vector) === -1', 'compare(a.vector, b.vector) === -1']],
  },
  'verify-says-fine': {
    of: 'plain-prototypes.js',
    killedBy: 'verify-reports-every-fault',
    bug: 'Verification always says that all is well.',
    edits: [
      ['!(a.lamport < b.lamport) || !precedes(a.vector, b.vector)', 'a.lamport > b.lamport && b.lamport > a.lamport'],
    ],
  },
  'verify-trusts-the-vectors': {
    of: 'plain-prototypes.js',
    killedBy: 'verify-reports-every-fault',
    bug: 'What happened before what is read from the vectors that are to be verified.',
    edits: [['const b = trace[j];', ['if (!precedes(a.vector, trace[j].vector)) continue;', 'const b = trace[j];']]],
  },
  'verify-skips-silent-processes': {
    of: 'class-and-loops.ts',
    killedBy: 'verify-reports-every-fault',
    bug: 'Only the entries of processes that have an event are compared.',
    edits: [
      [
        'if (trace[a].lamport < trace[b].lamport && less(trace[a].vector, trace[b].vector)) continue;',
        [
          'const heard = ({ vector }: TraceEvent) => vector.filter((_, id) => trace.some(({ process }) => process === id));',
          'if (trace[a].lamport < trace[b].lamport && less(heard(trace[a]), heard(trace[b]))) continue;',
        ],
      ],
    ],
  },
  'verify-skips-a-zero-vector': {
    of: 'class-and-loops.ts',
    killedBy: 'verify-reports-every-fault',
    bug: 'A vector of zeros is taken for an event without a stamp.',
    edits: [['if (!before[a][b]) continue;', 'if (!before[a][b] || !trace[b].vector.some(Boolean)) continue;']],
  },
  'verify-follows-short-chains': {
    of: 'class-and-loops.ts',
    killedBy: 'verify-reports-every-fault',
    bug: 'Happened-before is extended by a fixed number of steps, not until nothing changes.',
    edits: [
      [
        [
          'for (let k = 0; k < n; k++)',
          '  for (let a = 0; a < k; a++) if (before[a][k]) for (let b = k + 1; b < n; b++) if (before[k][b]) before[a][b] = true;',
        ],
        [
          'const direct = before.map((row) => row.slice());',
          'for (let step = 0; step < 8; step++)',
          '  for (let a = 0; a < n; a++) before[a] = before[a].map((is, b, row) => is || row.some((via, k) => via && direct[k][b]));',
        ],
      ],
    ],
  },
  'verify-stops-at-a-hundred': {
    of: 'class-and-loops.ts',
    killedBy: 'verify-reports-every-fault',
    bug: 'At most a hundred pairs are reported.',
    edits: [['return wrong;', 'return wrong.slice(0, 100);']],
  },
});
