/** Which solutions and mutants the learners of the demo write: the mistakes that people make, the commonest first. */

interface ChosenApproach {
  kata: string;
  /** A file of the kata's solutions/. */
  solution: string;
  /** Mutants of that solution. */
  mistakes: readonly string[];
}

/** The exam's kata is slow to judge, so it has few programs. The mistakes hold three stages and one. */
export const examApproach: ChosenApproach = {
  kata: 'election-on-etcd',
  solution: 'polling.js',
  mistakes: ['ttl-from-the-answer', 'leaves-its-key-to-expire'],
};

export const approaches: readonly ChosenApproach[] = [
  {
    kata: 'logical-clocks',
    solution: 'class-and-loops.ts',
    mistakes: [
      'compares-lexicographically',
      'receive-does-not-tick',
      'live-vector-in-stamps',
      'verify-not-transitive',
      'lamport-ticks-twice-on-receive',
      'stops-at-the-first-ordered-event',
      'verify-allows-equal',
      'merge-skips-the-last-entry',
    ],
  },
  {
    kata: 'logical-clocks',
    solution: 'plain-prototypes.js',
    mistakes: [
      'merges-only-the-senders-entry',
      'increments-before-the-maximum',
      'verify-forgets-event-zero',
      'receive-ticks-twice',
    ],
  },
  {
    kata: 'raft-election',
    solution: 'class-with-fields.ts',
    mistakes: [
      'votes-for-everyone',
      'old-timer-not-cleared',
      'half-is-enough',
      'vote-forgotten-at-restart',
      'heartbeat-timer-left-running',
      'longer-log-wins',
      'leader-takes-a-rivals-term',
      'any-request-resets-the-timer',
      'stale-request-granted',
      'fixed-timeout',
    ],
  },
  {
    kata: 'raft-election',
    solution: 'plain.js',
    mistakes: [
      'own-vote-counted-twice',
      'grant-never-saved',
      'heartbeat-resets-no-timer',
      'refused-request-changes-no-term',
    ],
  },
  {
    kata: 'raft-election',
    solution: 'figure-two.py',
    mistakes: [
      'vote-for-zero-is-falsy',
      'majority-by-true-division',
      'save-named-but-not-called',
      'callback-never-calls',
    ],
  },
  {
    kata: 'idempotent-payments',
    solution: 'refuses-and-releases.ts',
    mistakes: [
      'check-then-act',
      'hash-never-compared',
      'fresh-downstream-key-per-request',
      'declined-is-released',
      'check-then-act-twice-the-money',
      'takes-over-and-charges-anew',
      'in-flight-is-202',
      'store-failure-rejects',
    ],
  },
  {
    kata: 'idempotent-payments',
    solution: 'plain.js',
    mistakes: [
      'memory-of-one-server',
      'stores-less-than-it-answers',
      'missing-key-is-422',
      'releases-after-a-time-out-without-a-downstream-key',
    ],
  },
];
