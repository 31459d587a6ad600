/** Mutants that lead at the wrong time, or with the wrong token. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'never-steps-down': {
    of: 'look-again.ts',
    killedBy: 'steps-down-in-time',
    bug: 'It steps down only on EXPIRED, which a client that is cut off never hears.',
    edits: [
      [
        "if (state === 'DISCONNECTED') this.environment.follow();",
        "if (state === 'EXPIRED') this.environment.follow();",
      ],
    ],
  },
  'grace-after-disconnected': {
    of: 'look-again.ts',
    killedBy: 'steps-down-in-time',
    bug: 'It waits a fifth of T after DISCONNECTED, which a pause may have used up.',
    edits: [
      [
        "if (state === 'DISCONNECTED') this.environment.follow();",
        "if (state === 'DISCONNECTED') this.environment.setTimer(this.environment.sessionTimeout / 5, () => this.environment.follow());",
      ],
    ],
  },
  'proof-from-the-answer': {
    of: 'own-proof.ts',
    killedBy: 'steps-down-in-time',
    bug: 'It counts T from the answer, not from the request.',
    edits: [['sentAt + environment.sessionTimeout - environment.now()', 'environment.sessionTimeout']],
  },
  'predecessor-gone-means-leader': {
    of: 'look-again.ts',
    killedBy: 'one-leader',
    bug: 'It leads when the znode ahead goes, even if that one left from the middle.',
    edits: [['() => this.campaign());', '() => this.environment.lead(numberOf(queue[place])));']],
  },
  'children-not-sorted': {
    of: 'look-again.ts',
    killedBy: 'one-leader',
    bug: 'It takes the children to be in order.',
    edits: [['names.sort((a, b) => numberOf(a) - numberOf(b))', 'names']],
  },
  'sorted-by-name': {
    of: 'look-again.ts',
    killedBy: 'one-leader',
    bug: 'It sorts whole names, which begin with a session id.',
    edits: [['names.sort((a, b) => numberOf(a) - numberOf(b))', 'names.sort()']],
  },
  'old-path-after-expiry': {
    of: 'callbacks.js',
    killedBy: 'leads-with-a-claim',
    bug: 'It keeps its path when its session expires.',
    edits: [['this.#path = undefined;', '']],
  },
  'adopts-its-former-self': {
    of: 'look-again.ts',
    killedBy: 'tokens-rise',
    bug: 'It finds its znode by its id, and so takes the old session’s after a restart.',
    edits: [['`${this.zk.sessionId}-`', '`${id}-`']],
  },
  'token-is-the-place': {
    of: 'look-again.ts',
    killedBy: 'tokens-rise',
    bug: 'Its token is its place in the queue.',
    edits: [['lead(numberOf(queue[place]))', 'lead(place)']],
  },
  'token-is-the-session': {
    of: 'look-again.ts',
    killedBy: 'tokens-rise',
    bug: 'Its token is its session id.',
    edits: [['lead(numberOf(queue[place]))', 'lead(Number(this.zk.sessionId))']],
  },
  'token-is-the-clock': {
    of: 'own-proof.ts',
    killedBy: 'lead-once',
    bug: 'Its token is the time of its latest proof.',
    edits: [['environment.lead(token);', 'environment.lead(token * 1e6 + sentAt);']],
  },
  'margin-shorter-than-its-tick': {
    of: 'own-proof.ts',
    killedBy: 'steps-down-in-time',
    bug: 'It looks at its proof every 250 ms, but steps down only if less than 200 ms are left.',
    edits: [
      [
        'async start(): Promise<void> {',
        [
          'private tick(): void {',
          '  if (this.environment.now() >= this.deadline - 200) this.stepDown();',
          '  if (!this.stopped) this.environment.setTimer(250, () => this.tick());',
          '}',
          '',
          'async start(): Promise<void> {',
          '  this.tick();',
        ],
      ],
      [
        [
          'environment.clearTimer(this.deadline);',
          'this.deadline = environment.setTimer(leftMs, () => this.stepDown());',
        ],
        'this.deadline = environment.now() + leftMs;',
      ],
      ['this.environment.clearTimer(this.deadline);', ''],
    ],
  },
  'old-win-meets-new-session': {
    of: 'polls-one-lock.js',
    killedBy: 'leads-with-a-claim',
    bug: 'It replaces a session that is slow to answer, but still leads on that answer if the new session is connected.',
    edits: [
      ["if (state !== 'CONNECTED')", ["this.connected = state === 'CONNECTED';", 'if (!this.connected)']],
      [
        'await this.poll().catch(() => {});',
        [
          'const timer = this.env.setTimer(2500, () => this.stopped || this.replace());',
          'await this.poll().catch(() => {});',
          'this.env.clearTimer(timer);',
        ],
      ],
      [
        'async poll() {',
        [
          'replace() {',
          '  this.connected = false;',
          '  this.env.follow();',
          '  this.zk.close().catch(() => {});',
          '  this.connect();',
          '}',
          '',
          'async poll() {',
        ],
      ],
      ['=== zk.sessionId &&', '=== zk.sessionId && this.connected &&'],
    ],
  },
  'token-outlives-a-rival': {
    of: 'look-again.ts',
    killedBy: 'tokens-rise',
    bug: 'It keeps its token until it sees a rival ahead, but a rival may lead and leave unseen.',
    edits: [
      ['private stopped = false;', ['private stopped = false;', 'private token: number | undefined;']],
      ['lead(numberOf(queue[place]));', ['lead((this.token ??= numberOf(queue[place])));', 'this.token = undefined;']],
    ],
  },
});
