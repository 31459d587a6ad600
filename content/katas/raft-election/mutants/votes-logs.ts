/** Mutants that do not compare logs as pairs of numbers. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'logs-compared-as-arrays': {
    of: 'plain.js',
    killedBy: 'vote-needs-up-to-date-log',
    bug: 'Two arrays are compared with >=, which compares them as text: term 9 is more than term 10.',
    edits: [
      [
        'lastLogTerm > myTerm || (lastLogTerm === myTerm && lastLogIndex >= myIndex)',
        '[lastLogTerm, lastLogIndex] >= [myTerm, myIndex]',
      ],
    ],
  },
  'logs-packed-by-ten': {
    of: 'epochs.ts',
    killedBy: 'vote-needs-up-to-date-log',
    bug: 'Term and index are packed into one number, as if no log had more than nine entries.',
    edits: [
      ['if (lastLogTerm > other.lastLogTerm) return true;', ''],
      [
        'lastLogTerm === other.lastLogTerm && lastLogIndex > other.lastLogIndex',
        'lastLogTerm * 10 + lastLogIndex > other.lastLogTerm * 10 + other.lastLogIndex',
      ],
    ],
  },
  'logs-packed-by-a-million': {
    of: 'reducer.ts',
    killedBy: 'vote-needs-up-to-date-log',
    bug: 'Term and index are packed into one number, as if no log had more than a million entries.',
    edits: [
      [
        'a.lastLogTerm - b.lastLogTerm || a.lastLogIndex - b.lastLogIndex',
        '(a.lastLogTerm - b.lastLogTerm) * 1_000_000 + a.lastLogIndex - b.lastLogIndex',
      ],
    ],
  },
  'log-ends-compared-as-text': {
    of: 'closures.ts',
    killedBy: 'vote-granted-when-free',
    bug: 'Term and index are joined to a text, and the texts are compared.',
    edits: [
      [
        [
          'request.lastLogTerm > lastLogTerm ||',
          '(request.lastLogTerm === lastLogTerm && request.lastLogIndex >= lastLogIndex);',
        ],
        '`${request.lastLogTerm}/${request.lastLogIndex}`.localeCompare(`${lastLogTerm}/${lastLogIndex}`) >= 0;',
      ],
    ],
  },
  'log-ends-joined-to-a-number': {
    of: 'handler-table.js',
    killedBy: 'vote-granted-when-free',
    bug: 'The digits of term and index are joined to one number: entry 12 of term 1 makes 112, entry 1 of term 2 makes 21.',
    edits: [
      [
        [
          'theirs.lastLogTerm < mine.lastLogTerm ||',
          '(theirs.lastLogTerm === mine.lastLogTerm && theirs.lastLogIndex < mine.lastLogIndex);',
        ],
        'Number(`${theirs.lastLogTerm}${theirs.lastLogIndex}`) < Number(`${mine.lastLogTerm}${mine.lastLogIndex}`);',
      ],
    ],
  },
});
