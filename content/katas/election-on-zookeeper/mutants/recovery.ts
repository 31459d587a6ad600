/** Mutants whose way back into the election wears out. Each has one bug and names the rule that must kill it. */
import { type Edit, mutants } from '#content/testing/mutants.ts';

const counted: Edit = ['private stopped = false;', ['private stopped = false;', 'private count = 0;']];
const waitsAfterExpiry = (ms: string): Edit => [
  "'EXPIRED') this.connect();",
  `'EXPIRED') this.environment.setTimer(${ms}, () => this.stopped || this.connect());`,
];

export default mutants({
  'session-wait-doubles-for-ever': {
    of: 'look-again.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'Its wait before a new session doubles with each expiry, and no success undoes that.',
    edits: [counted, waitsAfterExpiry('100 * 2 ** this.count++')],
  },
  'session-wait-creeps-up': {
    of: 'look-again.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'Its wait before a new session grows by half a second with each expiry.',
    edits: [counted, waitsAfterExpiry('500 * this.count++')],
  },
  'gives-up-after-twenty-errors': {
    of: 'look-again.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'It gives up when twenty looks in a row have failed.',
    edits: [
      counted,
      [
        'this.look().catch(() => {});',
        'if (this.count < 20) this.look().then(() => (this.count = 0), () => this.count++);',
      ],
    ],
  },
});
