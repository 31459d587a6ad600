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
  'found-znode-keeps-the-old-token': {
    of: 'look-again.ts',
    killedBy: 'tokens-rise',
    bug: 'Only an answered create replaces its token, so a znode that it finds after a failure gets an expired one’s.',
    edits: [
      ['private stopped = false;', ['private stopped = false;', 'private path?: string;']],
      ['await this.zk.create(`', 'this.path = await this.zk.create(`'],
      ['numberOf(queue[place])', 'numberOf(this.path ?? queue[place])'],
    ],
  },
  'expiries-slow-it-to-half-a-timeout': {
    of: 'polls-one-lock.js',
    killedBy: 'hands-over',
    bug: 'Each expiry slows its polling, up to half of T, and nothing undoes that.',
    edits: [
      ['this.stopped = false;', ['this.stopped = false;', 'this.waitMs = 500;']],
      ["if (state === 'EXPIRED')", ["if (state === 'EXPIRED') this.waitMs *= 1.5;", "if (state === 'EXPIRED')"]],
      ['400 + 200 * this.env.random()', 'Math.min(this.waitMs, this.env.sessionTimeout / 2)'],
    ],
  },
});
