/** Mutants that count late messages or corrupt traces, and never forget the count. */
import { type Edit, mutants } from '#content/testing/mutants.ts';

const of = 'class-and-loops.ts';

/** Counts each sender's messages that a later one has overtaken. */
const countingLate = (...then: string[]): Edit[] => [
  ['lamport = 0;', ['lamport = 0;', 'private late: number[] = [];']],
  [
    'for (let i = 0; i < this.vector.length; i++) {',
    [
      'const { from } = message;',
      'if (message.vector[from] < this.vector[from]) this.late[from] = (this.late[from] ?? 0) + 1;',
      ...then,
      'for (let i = 0; i < this.vector.length; i++) {',
    ],
  ],
];

/** Delivers the oldest message first, so that the mutant's own runs hide its bug. */
const inOrder: Edit = ['splice(pick(queues[process].length), 1)[0]', 'shift()!'];

export default mutants({
  'late-sender-no-longer-merged': {
    of,
    killedBy: 'merge-takes-maximum',
    bug: 'After ten late messages from one sender, a process ignores that sender’s vectors for good.',
    edits: [...countingLate('if (this.late[from] >= 10) return this.tick(message.lamport);'), inOrder],
  },
  'late-sender-no-longer-raises-lamport': {
    of,
    killedBy: 'lamport-exceeds-both',
    bug: 'After twenty late messages from one sender, a process ignores that sender’s Lamport times for good.',
    edits: [
      ...countingLate(),
      ['this.tick(message.lamport)', 'this.tick(this.late[from] >= 20 ? 0 : message.lamport)'],
      inOrder,
    ],
  },
  'verify-gives-up-after-six-bad-traces': {
    of,
    killedBy: 'verify-reports-every-fault',
    bug: 'A module-level counter silences verify after six corrupt traces.',
    edits: [
      ['export function verify', ['let alarms = 0;', '', 'export function verify']],
      ['return wrong;', 'return wrong.length > 0 && ++alarms > 6 ? [] : wrong;'],
    ],
  },
  'verify-trusts-nothing-after-six-bad-traces': {
    of,
    killedBy: 'verify-reports-only-faults',
    bug: 'After six corrupt traces, verify takes every stamp for false.',
    edits: [
      ['export function verify', ['let alarms = 0;', '', 'export function verify']],
      ['if (trace[a].lamport <', 'if (alarms < 6 && trace[a].lamport <'],
      ['return wrong;', ['if (wrong.length > 0) alarms++;', 'return wrong;']],
    ],
  },
  'comparisons-never-refilled': {
    of,
    killedBy: 'concurrent-pairs-complete',
    bug: 'A module-level guard against endless loops is never reset, so later calls stop early.',
    edits: [
      ['export function concurrentPairs', ['let stepsLeft = 5_000;', '', 'export function concurrentPairs']],
      ['j < trace.length; j++', 'j < trace.length && stepsLeft-- > 0; j++'],
    ],
  },
});
