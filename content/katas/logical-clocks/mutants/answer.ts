/** Mutants that list concurrent pairs wrongly: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'sorts-the-trace': {
    of: 'plain-prototypes.js',
    killedBy: 'trace-left-as-given',
    bug: 'The trace is sorted by Lamport time where it stands.',
    edits: [
      [
        'export function concurrentPairs(trace) {',
        [
          'export function concurrentPairs(trace) {',
          '  trace.sort((a, b) => a.lamport - b.lamport || a.process - b.process);',
        ],
      ],
    ],
  },
  'pairs-as-objects': {
    of: 'inheritance.ts',
    killedBy: 'answers-well-formed',
    bug: 'Pairs are objects with names, not arrays of two.',
    edits: [['(j): [number, number] => [i, j]', '(j) => ({ i, j }) as unknown as [number, number]']],
  },
  'compares-once-for-all': {
    of: 'class-and-loops.ts',
    killedBy: 'concurrent-pairs-are-concurrent',
    bug: 'Two events are compared once and remembered by their indices: those of another trace are others.',
    edits: [
      [
        'export function concurrentPairs',
        [
          '/** What has been compared before. */',
          'const compared = new Map<string, boolean>();',
          '',
          'export function concurrentPairs',
        ],
      ],
      [
        'if (!less(trace[i].vector, trace[j].vector) && !less(trace[j].vector, trace[i].vector)) pairs.push([i, j]);',
        [
          'const known = compared.get(`${i} ${j}`);',
          'const concurrent = known ?? (!less(trace[i].vector, trace[j].vector) && !less(trace[j].vector, trace[i].vector));',
          'compared.set(`${i} ${j}`, concurrent);',
          'if (concurrent) pairs.push([i, j]);',
        ],
      ],
    ],
  },
  'compares-one-way': {
    of: 'class-and-loops.ts',
    killedBy: 'concurrent-pairs-are-concurrent',
    bug: 'Compares in one direction and with the wrong one: not after is taken for concurrent.',
    edits: [
      [
        '!less(trace[i].vector, trace[j].vector) && !less(trace[j].vector, trace[i].vector)',
        '!less(trace[j].vector, trace[i].vector)',
      ],
    ],
  },
  'entries-compared-as-text': {
    of: 'plain-prototypes.js',
    killedBy: 'concurrent-pairs-are-concurrent',
    bug: 'Entries are compared as text, so 10 comes before 9.',
    edits: [
      ['if (a[i] > b[i]) return false;', 'if (`${a[i]}` > `${b[i]}`) return false;'],
      ['if (a[i] < b[i]) smaller++;', 'if (`${a[i]}` < `${b[i]}`) smaller++;'],
    ],
  },
  'less-in-every-entry': {
    of: 'private-fields.ts',
    killedBy: 'concurrent-pairs-are-concurrent',
    bug: 'V(a) < V(b) is taken to need a smaller entry everywhere.',
    edits: [
      ['lessThan(a.vector, b.vector)', 'a.vector.every((entry, i) => entry < b.vector[i]!)'],
      ['lessThan(b.vector, a.vector)', 'b.vector.every((entry, i) => entry < a.vector[i]!)'],
    ],
  },
  'misses-the-last-entry': {
    of: 'inheritance.ts',
    killedBy: 'concurrent-pairs-are-concurrent',
    bug: 'The comparison ends one entry too early, so that events that differ in the last one alone look concurrent.',
    edits: [
      [
        'export const concurrent = (a: Stamp, b: Stamp) => !happenedBefore(a, b) && !happenedBefore(b, a);',
        [
          'const shortened = ({ lamport, vector }: Stamp) => ({ lamport, vector: vector.slice(0, -1) });',
          'export const concurrent = (a: Stamp, b: Stamp) =>',
          '  !happenedBefore(shortened(a), shortened(b)) && !happenedBefore(shortened(b), shortened(a));',
        ],
      ],
    ],
  },
  'other-process-is-concurrent': {
    of: 'immutable-values.ts',
    killedBy: 'concurrent-pairs-are-concurrent',
    bug: 'Events of different processes are called concurrent when no message goes directly between them.',
    edits: [
      [
        'pairsWhere(trace.length, (i, j) => i < j && compare(trace[i]!.vector, trace[j]!.vector) === 0);',
        [
          'pairsWhere(',
          '  trace.length,',
          '  (i, j) =>',
          '    i < j &&',
          '    trace[i]!.process !== trace[j]!.process &&',
          '    (trace[i]!.message === undefined || trace[i]!.message !== trace[j]!.message),',
          ');',
        ],
      ],
    ],
  },
  'pairs-with-itself': {
    of: 'plain-prototypes.js',
    killedBy: 'concurrent-pairs-are-concurrent',
    bug: 'An event is compared with itself, too, and neither precedes the other.',
    edits: [['j = i + 1', 'j = i']],
  },
  'compares-lexicographically': {
    of: 'class-and-loops.ts',
    killedBy: 'concurrent-pairs-complete',
    bug: 'Vectors are compared like words: the first difference decides.',
    edits: [
      ['let strictly = false;', ''],
      [
        [
          'for (let i = 0; i < a.length; i++) {',
          '  if (a[i] > b[i]) return false;',
          '  if (a[i] < b[i]) strictly = true;',
          '}',
        ],
        'for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return a[i] < b[i];',
      ],
      ['return strictly;', 'return false;'],
    ],
  },
  'compares-sums': {
    of: 'plain-prototypes.js',
    killedBy: 'concurrent-pairs-complete',
    bug: 'The vector with the smaller sum is called the earlier one.',
    edits: [
      [
        'export function concurrentPairs',
        ['const sum = (vector) => vector.reduce((a, b) => a + b, 0);', '', 'export function concurrentPairs'],
      ],
      [
        [
          'if (!precedes(trace[i].vector, trace[j].vector) && !precedes(trace[j].vector, trace[i].vector))',
          '  result.push([i, j]);',
        ],
        'if (sum(trace[i].vector) === sum(trace[j].vector)) result.push([i, j]);',
      ],
    ],
  },
  'lamport-order-taken-for-causality': {
    of: 'draw-again.js',
    killedBy: 'concurrent-pairs-complete',
    bug: 'Only events with equal Lamport counters are called concurrent.',
    edits: [["compare(trace[i].vector, trace[j].vector) === 'concurrent'", 'trace[i].lamport === trace[j].lamport']],
  },
  'stops-at-the-first-ordered-event': {
    of: 'class-and-loops.ts',
    killedBy: 'concurrent-pairs-complete',
    bug: 'The search for partners ends at the first event that is ordered after this one.',
    edits: [
      [
        'if (!less(trace[i].vector, trace[j].vector) && !less(trace[j].vector, trace[i].vector)) pairs.push([i, j]);',
        ['if (less(trace[i].vector, trace[j].vector)) break;', 'pairs.push([i, j]);'],
      ],
    ],
  },
  'answers-pile-up': {
    of: 'class-and-loops.ts',
    killedBy: 'pairs-in-order-once',
    bug: 'The list lives in the module: a second answer still has the first in it.',
    edits: [
      [
        'export function concurrentPairs',
        ['const pairs: [number, number][] = [];', '', 'export function concurrentPairs'],
      ],
      ['const pairs: [number, number][] = [];', ''],
    ],
  },
  'both-orders': {
    of: 'immutable-values.ts',
    killedBy: 'pairs-in-order-once',
    bug: 'Every pair is listed in both orders.',
    edits: [['i < j', 'i !== j']],
  },
  'sorted-as-text': {
    of: 'draw-again.js',
    killedBy: 'pairs-in-order-once',
    bug: 'Indices are sorted as text: 10 comes before 9.',
    edits: [['return bad.sort((x, y) => x[0] - y[0] || x[1] - y[1]);', 'return bad.sort();']],
  },
  'sorted-by-the-second': {
    of: 'draw-again.js',
    killedBy: 'pairs-in-order-once',
    bug: 'Pairs are left in the order of their second index.',
    edits: [['return pairs.sort(([a, b], [c, d]) => a - c || b - d);', 'return pairs.reverse();']],
  },
  'verify-sorted-by-the-effect': {
    of: 'inheritance.ts',
    killedBy: 'pairs-in-order-once',
    bug: 'The outer loop runs over the effects, so pairs are sorted by their second index.',
    edits: [
      ['for (let a = 0; a < trace.length; a++)', 'for (let b = 0; b < trace.length; b++)'],
      ['for (let b = 0; b < trace.length; b++)', 'for (let a = 0; a < trace.length; a++)'],
    ],
  },
});
