/** Mutants that leave the election without a leader. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'polls-too-seldom': {
    of: 'polling.js',
    killedBy: 'hands-over',
    bug: 'A waiting node looks at the key only once per TTL.',
    edits: [['await this.env.sleep(500);', 'await this.env.sleep(this.env.ttl * 1000);']],
  },
  'renews-too-late': {
    of: 'one-key.ts',
    killedBy: 'keeps-leading',
    bug: 'It waits a whole TTL before it renews, so its deadline always comes first.',
    edits: [['(this.env.ttl * 1000) / 3', 'this.env.ttl * 1000']],
  },
  'old-timer-fires': {
    of: 'mirror.ts',
    killedBy: 'keeps-leading',
    bug: 'A renewal sets a new timer, but does not clear the old one.',
    edits: [['if (bid.timer) this.env.clearTimer(bid.timer);', '']],
  },
  'lease-too-long': {
    of: 'polling.js',
    killedBy: 'takes-over',
    bug: 'To be safe, it asks for three times the TTL, so its key outlives a crash for too long.',
    edits: [['etcd.leaseGrant(ttl)', 'etcd.leaseGrant(3 * ttl)']],
  },
  'renews-unanswered': {
    of: 'ticker.ts',
    killedBy: 'takes-over',
    bug: 'It renews until etcd says that the lease has ended, so its key lives on while only the answers are lost.',
    edits: [
      ['if (sentAt >= this.provenUntil)', 'if (this.provenUntil === 0)'],
      ['= sentAt + TTL * 1000;', '= TTL && sentAt + TTL * 1000;'],
    ],
  },
  'renews-without-leading': {
    of: 'polling.js',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'It steps down at its deadline, then hears that the renewal succeeded, and renews for ever without leading.',
    edits: [
      ['while (this.leading) {', ['if (!this.leading) return;', 'while (true) {']],
      [
        ['if (!this.leading) return;', 'const sentAt'],
        ['if (this.stopped) return;', 'const sentAt'],
      ],
      ['if (TTL === 0 || !this.leading) return;', 'if (TTL === 0) return;'],
      ['this.leadUntil(sentAt', 'if (this.leading) this.leadUntil(sentAt'],
    ],
  },
  'campaigns-with-a-dead-lease': {
    of: 'ticker.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'It keeps the id of a lease that has ended, and never asks for a new one.',
    edits: [['this.lease = this.token = undefined;', 'this.token = undefined;']],
  },
  'gives-up-after-an-error': {
    of: 'mirror.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'If its first read fails, it never reads again.',
    edits: [['() => this.later(() => this.read()),', '() => {},']],
  },
  'prefix-without-its-slash': {
    of: 'queue.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'It lists the keys that begin with the election’s name, and so waits behind a neighbour.',
    edits: [['etcd.get(`${election}/`,', 'etcd.get(election,']],
  },
  'watches-from-now': {
    of: 'one-key.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'Its watch names no revision, so it misses a key that goes between the read and the watch.',
    edits: [['{ startRevision: revision + 1 }', '{}']],
  },
  'ignores-a-cancelled-watch': {
    of: 'one-key.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'It waits for an event, even from a watch that has been cancelled.',
    edits: [['revision + 1 }, done);', 'revision + 1 }, ({ canceled }) => canceled || done());']],
  },
  'resumes-a-compacted-watch': {
    of: 'mirror.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'It resumes every cancelled watch from where it was, even if that revision has been compacted.',
    edits: [[["if (response.code === 'COMPACTED') this.later(() => this.read());", 'else this.later('], 'this.later(']],
  },
  'skips-the-compacted-history': {
    of: 'mirror.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'After a compaction it watches on from where the history begins, without reading what it missed.',
    edits: [
      [
        "'COMPACTED') this.later(() => this.read());",
        "'COMPACTED') this.later(() => this.watchFrom(response.compactRevision!));",
      ],
    ],
  },
  'renews-after-its-margin': {
    of: 'one-key.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'It steps down 20 ms before its session would close. A renewal in that time keeps the session, but not the lead.',
    edits: [
      [
        'this.timer = this.env.setTimer(deadline - this.env.now(), () => this.close());',
        [
          'this.timer = this.env.setTimer(deadline - 20 - this.env.now(), () => {',
          '  this.env.follow();',
          '  this.timer = this.env.setTimer(20, () => this.close());',
          '});',
        ],
      ],
    ],
  },
  'back-off-never-shrinks': {
    of: 'polling.js',
    killedBy: 'hands-over',
    bug: 'Each error makes it poll more slowly, and no success undoes that.',
    edits: [
      ['timer = 0;', ['timer = 0;', 'delay = 500;']],
      ['} catch {', ['} catch {', '  this.delay = Math.min(this.delay + 250, 2000);']],
      ['sleep(500)', 'sleep(this.delay)'],
    ],
  },
  'distrusts-watches-for-good': {
    of: 'one-key.ts',
    killedBy: 'hands-over',
    bug: 'After five broken watches it falls back on slow polling, and never watches again.',
    edits: [
      ['private stopped = false;', ['private stopped = false;', 'private broken = 0;']],
      [
        'await this.changeAfter(revision, session);',
        'await (this.broken < 5 ? this.changeAfter(revision, session) : this.env.sleep(2000));',
      ],
      [
        'const done = () => {',
        ['const done = (response?: { canceled: boolean }) => {', '  if (response?.canceled) this.broken++;'],
      ],
    ],
  },
  'leases-grow-with-each-term': {
    of: 'polling.js',
    killedBy: 'takes-over',
    bug: 'Once it has led five times it asks for longer leases, even when all is well again.',
    edits: [
      ['timer = 0;', ['timer = 0;', 'terms = 0;']],
      ['leaseGrant(ttl)', 'leaseGrant(this.terms < 5 ? ttl : 3 * ttl)'],
      ['this.leadUntil(askedAt', ['this.terms++;', 'this.leadUntil(askedAt']],
    ],
  },
  'reads-beside-its-put': {
    of: 'queue.ts',
    killedBy: 'a-leader-once-faults-stop',
    bug: 'It does not await its put, so its read may come first, and it then starts again.',
    edits: [
      ['await lease.guard(etcd.put(key, id, { lease: ID }));', 'etcd.put(key, id, { lease: ID }).catch(lease.end);'],
    ],
  },
  'failed-grants-slow-it-for-good': {
    of: 'polling.js',
    killedBy: 'hands-over',
    bug: 'After six failed grants it looks only every 5 s, even when etcd has long been well again.',
    edits: [
      ['timer = 0;', ['timer = 0;', 'failures = 0;']],
      [
        'etcd.leaseGrant(ttl);',
        ['etcd.leaseGrant(ttl).catch((error) => {', '  this.failures++;', '  throw error;', '});'],
      ],
      ['sleep(500)', 'sleep(this.failures < 6 ? 500 : 5000)'],
    ],
  },
  'gives-up-after-late-wins': {
    of: 'polling.js',
    killedBy: 'hands-over',
    bug: 'It gives up for good when a fifth win has come too late.',
    edits: [
      ['timer = 0;', ['timer = 0;', 'lateWins = 0;']],
      ['if (left <= 0)', ['if (left <= 0 && ++this.lateWins === 5) this.stopped = true;', 'if (left <= 0)']],
    ],
  },
  'errors-double-its-lease': {
    of: 'polling.js',
    killedBy: 'takes-over',
    bug: 'After six errors it asks for twice the TTL for good, so its key outlives a crash for too long.',
    edits: [
      ['timer = 0;', ['timer = 0;', 'errors = 0;']],
      ['} catch {', ['} catch {', '  this.errors++;']],
      ['id, ttl } = this.env;', ['id } = this.env;', 'const ttl = this.env.ttl * (this.errors < 6 ? 1 : 2);']],
    ],
  },
});
