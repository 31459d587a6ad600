/** Mutants that never elect a leader, or do not keep it. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'leader-keeps-its-election-timer': {
    of: 'epochs.ts',
    killedBy: 'leader-stays',
    bug: 'Winning does not end the epoch of the election timer: it rings in office, and the leader runs against itself.',
    edits: [[["this.state = 'Leader';", 'this.epoch += 1;'], "this.state = 'Leader';"]],
  },
  'own-generator-with-a-fixed-seed': {
    of: 'class-with-fields.ts',
    killedBy: 'leader-elected',
    bug: 'Timeouts come from a generator of its own that starts from the same seed on every node.',
    edits: [
      ['private votes = new Set<number>();', ['private votes = new Set<number>();', 'private seed = 42;']],
      [
        'const delay = 150 + 150 * this.environment.random();',
        [
          'this.seed = (this.seed * 1103515245 + 12345) % 2147483648;',
          'const delay = 150 + (150 * this.seed) / 2147483648;',
        ],
      ],
    ],
  },
  'leader-retires': {
    of: 'plain.js',
    killedBy: 'leader-stays',
    bug: 'A leader steps down after twenty rounds of heartbeats, to share the load.',
    edits: [
      ['this.#beat();', ['this.rounds = 0;', 'this.#beat();']],
      [
        '#beat() {',
        [
          '#beat() {',
          '  this.rounds += 1;',
          '  if (this.rounds > 20) {',
          "    this.state = 'Follower';",
          '    this.#waitForLeader();',
          '    return;',
          '  }',
        ],
      ],
    ],
  },
});
