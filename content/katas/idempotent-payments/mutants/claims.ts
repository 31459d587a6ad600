/** Mutants whose table of failure modes is wrong: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'claims-a-retry-that-is-refused': {
    of: 'refuses-and-releases.ts',
    killedBy: 'failure-modes-hold',
    bug: 'Claims that a retry ten seconds after a crash is paid.',
    edits: [
      [
        ['response: null,', 'retryResponse: 409,'],
        ['response: null,', 'retryResponse: 201,'],
      ],
    ],
  },
  'claims-another-first-answer': {
    of: 'small-steps.ts',
    killedBy: 'failure-modes-hold',
    bug: 'Claims 503 where it answers 502.',
    edits: [['response: 502,', 'response: 503,']],
  },
  'claims-no-charge-after-a-time-out': {
    of: 'waits-with-sleep.ts',
    killedBy: 'failure-modes-hold',
    bug: 'Claims that no money moves when the charge times out.',
    edits: [
      [
        ['retryResponse: 504,', 'charges: 1,'],
        ['retryResponse: 504,', 'charges: 0,'],
      ],
    ],
  },
  'three-failure-modes': {
    of: 'plain.js',
    killedBy: 'four-failure-modes',
    bug: 'Only three different faults are in the table.',
    edits: [
      [
        [
          "{ fault: 'crash-after-charge', response: null, retryResponse: 409, charges: 1, because: 'The claim stays.' },",
          "{ fault: 'key-reused-with-another-body', response: 201, retryResponse: 422, charges: 1, because: 'Hashes differ.' },",
        ],
        '',
      ],
      ["fault: 'key-reused-after-expiry',", ''],
    ],
  },
});
