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
  'back-off-stays-at-half-a-ttl': {
    of: 'polling.js',
    killedBy: 'hands-over',
    bug: 'Errors slow its polling to half a TTL, and only a win undoes that.',
    edits: [
      ['timer = 0;', ['timer = 0;', 'waitMs = 500;']],
      ['} catch {', ['} catch {', 'this.waitMs = Math.min(2 * this.waitMs, this.env.ttl * 500);']],
      ['this.leading = true;', ['this.leading = true;', 'this.waitMs = 500;']],
      ['sleep(500)', 'sleep(this.waitMs)'],
    ],
  },
  'slow-stop-hides-a-slow-heir': {
    of: 'polling.js',
    killedBy: 'hands-over',
    bug: 'It polls slowly once it has seen two leaders. Its `stop` is slow too, and excuses the heirs while it lasts.',
    edits: [
      ['timer = 0;', ['timer = 0;', 'seen = new Set();']],
      ['if (kvs.length > 0 ||', ['for (const { value } of kvs) this.seen.add(value);', 'if (kvs.length > 0 ||']],
      ['sleep(500)', 'sleep(this.seen.size > 1 ? 4000 : 500)'],
      [
        'await this.env.etcd.leaseRevoke(this.lease).catch(() => {});',
        ['this.env.etcd.leaseRevoke(this.lease).catch(() => {});', 'await this.env.sleep(1000);'],
      ],
    ],
  },
  'lost-leads-slow-it-to-half-a-ttl': {
    of: 'polling.js',
    killedBy: 'hands-over',
    bug: 'Each term slows its polling, up to half a TTL, and nothing undoes that.',
    edits: [
      ['timer = 0;', ['timer = 0;', 'waitMs = 500;']],
      ['while (this.leading) {', ['if (this.leading) this.waitMs *= 1.5;', 'while (this.leading) {']],
      ['sleep(500)', 'sleep(Math.min(this.waitMs, this.env.ttl * 500))'],
    ],
  },
});
