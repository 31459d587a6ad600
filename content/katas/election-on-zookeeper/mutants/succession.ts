/** Mutants that leave the election without a leader. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'gives-up-on-expiry': {
    of: 'look-again.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'It opens no new session after EXPIRED.',
    edits: [["if (state === 'EXPIRED') this.connect();", '']],
  },
  'parent-is-missing': {
    of: 'look-again.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'It never creates the election’s znode.',
    edits: [["if (codeOf(error) !== 'NO_NODE') throw error;", 'throw error;']],
  },
  'loses-the-race-for-the-parent': {
    of: 'look-again.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'It gives up if another node creates the election’s znode first.',
    edits: [["if (codeOf(error) !== 'NODE_EXISTS') throw error;", 'throw error;']],
  },
  'stuck-after-a-short-disconnection': {
    of: 'callbacks.js',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'It does not look at the queue again when its session survives.',
    edits: [['else this.#check();', '']],
  },
  'watch-on-a-missing-znode': {
    of: 'look-again.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'It waits for a znode that went before the watch was set.',
    edits: [['if (stat === null) return this.look();', '']],
  },
  'token-zero-is-no-token': {
    of: 'session-per-try.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'It takes sequence number 0 for no token, and waits on without leading.',
    edits: [
      ['return stat.czxid;', 'return Number(path.slice(-10));'],
      ['this.environment.lead(token);', 'if (token) this.environment.lead(token);'],
    ],
  },
  'waits-out-a-crashed-leader': {
    of: 'look-again.ts',
    killedBy: 'takes-over',
    bug: 'It waits T more when the znode ahead goes, to be safe.',
    edits: [
      [
        '() => this.campaign());',
        '() => this.environment.setTimer(this.environment.sessionTimeout, () => this.stopped || this.campaign()));',
      ],
    ],
  },
  'polls-too-seldom': {
    of: 'polls-one-lock.js',
    killedBy: 'hands-over',
    bug: 'It polls only every two seconds.',
    edits: [['400 + 200 * this.env.random()', '2000']],
  },
  'proof-renewed-too-late': {
    of: 'own-proof.ts',
    killedBy: 'keeps-leading',
    bug: 'It asks for a new proof only when the old one has run out.',
    edits: [['environment.sessionTimeout / 3', 'environment.sessionTimeout']],
  },
  'resets-at-every-look': {
    of: 'own-proof.ts',
    killedBy: 'keeps-leading',
    bug: 'It steps down before each look at the queue.',
    edits: [['const sentAt = this.environment.now();', ['this.stepDown();', 'const sentAt = this.environment.now();']]],
  },
  'runs-out-of-sessions': {
    of: 'look-again.ts',
    killedBy: 'hands-over',
    bug: 'It allows itself five new sessions, and a success never resets that count.',
    edits: [
      ['private stopped = false;', ['private stopped = false;', 'private retries = 5;']],
      ["state === 'EXPIRED'", "state === 'EXPIRED' && this.retries-- > 0"],
    ],
  },
  'back-off-never-shrinks': {
    of: 'polls-one-lock.js',
    killedBy: 'hands-over',
    bug: 'Each error makes it poll more slowly, and no success undoes that.',
    edits: [
      ['this.stopped = false;', ['this.stopped = false;', 'this.delay = 400;']],
      ['this.poll().catch(() => {})', 'this.poll().catch(() => (this.delay = Math.min(this.delay + 200, 2000)))'],
      ['400 + 200 * this.env.random()', 'this.delay'],
    ],
  },
  'stays-first-without-leading': {
    of: 'own-proof.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'Once its proof has run out it never leads with that znode again, although the session may have survived.',
    edits: [
      ['private deadline = -1;', ['private deadline = -1;', 'private spent: number | undefined;']],
      ['() => this.stepDown());', ['() => {', '  this.spent = token;', '  this.stepDown();', '});']],
      ['environment.lead(token);', 'if (token !== this.spent) environment.lead(token);'],
    ],
  },
  'gives-up-after-lost-creates': {
    of: 'polls-one-lock.js',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'It gives up for good when it has lost its connection during six creates.',
    edits: [
      ['this.stopped = false;', ['this.stopped = false;', 'this.losses = 0;']],
      [
        "'EPHEMERAL').catch(() => {});",
        [
          "'EPHEMERAL').catch(({ code }) => {",
          "  if (code === 'CONNECTION_LOSS' && ++this.losses === 6) this.stopped = true;",
          '});',
        ],
      ],
    ],
  },
  'starts-late-and-misses-a-departure': {
    of: 'look-again.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'It waits for a znode that went before the watch was set, and starts too late for faults at fixed times.',
    edits: [
      [
        ['start(): void {', '  this.connect();'],
        ['start(): void {', '  this.environment.setTimer(3100, () => this.stopped || this.connect());'],
      ],
      ['this.zk.close()', 'this.zk?.close()'],
      ['if (stat === null) return this.look();', ''],
    ],
  },
});
