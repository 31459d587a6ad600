/** Mutants that are slow to join the election, or to get back. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'waits-out-its-former-self': {
    of: 'polling.js',
    killedBy: 'hands-over',
    bug: 'It waits a whole TTL before it first campaigns, which is too long for an heir.',
    edits: [['async start() {', ['async start() {', '  await this.env.sleep(this.env.ttl * 1000);']]],
  },
  'wait-grows-with-each-lost-lead': {
    of: 'one-key.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'Each term makes its wait before a new lease a quarter longer, and nothing undoes that.',
    edits: [
      ['private stopped = false;', ['private stopped = false;', 'private waitMs = 300;']],
      ['this.env.lead(revision);', ['this.waitMs *= 1.25;', 'this.env.lead(revision);']],
      ['sleep(300)', 'sleep(this.waitMs)'],
    ],
  },
  'gives-up-after-compactions': {
    of: 'mirror.ts',
    killedBy: 'hands-over',
    bug: 'It reads the key again after at most fifteen compactions.',
    edits: [
      ['private stopped = false;', ['private stopped = false;', 'private rereads = 15;']],
      ["=== 'COMPACTED')", "=== 'COMPACTED' && this.rereads-- > 0)"],
    ],
  },
  'reads-only-the-first-event': {
    of: 'mirror.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'It reads one event per response, and so sees a rival come but not go.',
    edits: [['of response.events', 'of response.events.slice(0, 1)']],
  },
});
