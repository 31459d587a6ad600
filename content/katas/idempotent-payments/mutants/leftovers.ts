/** Mutants that leave a key blocked when they answer: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'stores-key-reused': {
    of: 'key-trimmed.ts',
    killedBy: 'first-body-not-locked-out',
    bug: 'Stores the 422 for KEY_REUSED under the refused body’s hash, so the client who paid gets 422 too.',
    edits: [
      [
        "case 'CHARGE_TIMEOUT':",
        ["case 'KEY_REUSED':", "  return reply(422, 'another body');", "case 'CHARGE_TIMEOUT':"],
      ],
    ],
  },
  'releases-only-after-a-time-out': {
    of: 'refuses-and-releases.ts',
    killedBy: 'first-body-not-locked-out',
    bug: 'Releases the key after a timeout, but stores the 503 for KEY_REUSED under the refused body’s hash.',
    edits: [['response.status >= 500', 'response.status === 504']],
  },
  'gives-up-on-its-insert': {
    of: 'key-trimmed.ts',
    killedBy: 'no-claim-left-behind',
    bug: 'Answers 503 after ten seconds, while its insert goes on to claim the key.',
    edits: [
      ['const mine = await store.insert(', 'const inserting = store.insert('],
      [
        'if (!mine) return',
        [
          'const mine = await Promise.race([inserting, environment.sleep(10_000)]);',
          "if (mine === undefined) return reply(503, 'store too slow');",
          'if (!mine) return',
        ],
      ],
    ],
  },
  'last-write-expects-its-first-time': {
    of: 'small-steps.ts',
    killedBy: 'no-claim-left-behind',
    bug: 'Takes over with a new time, but its last write expects the time of its failed insert.',
    edits: [['record.createdAt = changes.createdAt!;', '']],
  },
  'stores-key-reused-after-a-crash': {
    of: 'refuses-and-releases.ts',
    killedBy: 'first-body-not-locked-out',
    bug: 'Releases a dead server’s key if its own charge is unavailable, and then stores the 502 for KEY_REUSED.',
    edits: [
      ["codeOf(error) === 'CHARGE_TIMEOUT' ? 504 : 503", "codeOf(error) === 'CHARGE_UNAVAILABLE' ? 503 : 502"],
      ['response.status >= 500', 'response.status === 503'],
      [
        ['response: 504,', 'retryResponse: 201,'],
        ['response: 502,', 'retryResponse: 502,'],
      ],
    ],
  },
  'takes-over-and-stops': {
    of: 'state-machine.js',
    killedBy: 'no-claim-left-behind',
    bug: 'Takes over a claim, and then answers 409 as if it had lost.',
    edits: [["return won ? 'charge' : reply(409, 'in flight');", "return reply(409, 'in flight');"]],
  },
});
