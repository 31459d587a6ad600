/** Mutants that lead without a lease that they can prove alive. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'ttl-from-the-answer': {
    of: 'polling.js',
    killedBy: 'steps-down-in-time',
    bug: 'It counts the TTL from when a keep-alive was answered, and not from when it was sent.',
    edits: [
      ['const sentAt = this.env.now();', ''],
      ['sentAt + ttl * 1000', 'this.env.now() + ttl * 1000'],
    ],
  },
  'ttl-from-the-win': {
    of: 'polling.js',
    killedBy: 'steps-down-in-time',
    bug: 'It counts the first TTL from when it won, as if the put renewed the lease.',
    edits: [
      ['const askedAt = this.env.now();', ''],
      ['askedAt + ttl * 1000', 'this.env.now() + ttl * 1000'],
    ],
  },
  'believes-a-late-win': {
    of: 'polling.js',
    killedBy: 'leads-with-a-claim',
    bug: 'It leads when it is told that it won, even if that answer took longer than its lease lived.',
    edits: [['if (left <= 0) return this.stepDown();', '']],
  },
  'waits-for-the-renewal': {
    of: 'polling.js',
    killedBy: 'steps-down-in-time',
    bug: 'It looks at its deadline only between calls, so it leads on while a keep-alive hangs.',
    edits: [['this.timer = this.env.setTimer(left, () => this.stepDown());', '']],
  },
  'leads-until-told': {
    of: 'queue.ts',
    killedBy: 'one-leader',
    bug: 'It leads until etcd says that its lease has ended, which a node that is cut off never hears.',
    edits: [[['watchTheClock();', 'env.setTimer(ttlMs / 3, renew);'], 'env.setTimer(ttlMs / 3, renew);']],
  },
  'trusts-the-timer': {
    of: 'one-key.ts',
    killedBy: 'leads-with-a-claim',
    bug: 'It takes a session whose timer has not fired for alive, but after a pause the winning answer comes first.',
    edits: [['!this.closing && this.env.now() < this.deadline', '!this.closing']],
  },
  'tick-without-a-margin': {
    of: 'ticker.ts',
    killedBy: 'steps-down-in-time',
    bug: 'Its ticker notices the deadline only once that has passed.',
    edits: [['this.provenUntil - MARGIN_MS', 'this.provenUntil']],
  },
  'lease-ends-before-the-first-tick': {
    of: 'ticker.ts',
    killedBy: 'steps-down-in-time',
    bug: 'Only the ticker keeps a margin, so after a very late grant the lease ends before the first tick.',
    edits: [
      [
        ['if (first.key === key) this.token = first.createRevision;', 'this.decide();'],
        [
          'if (first.key !== key || this.stopped) return;',
          'this.token = first.createRevision;',
          'if (this.env.now() < this.provenUntil) this.env.lead(this.token);',
        ],
      ],
    ],
  },
  'any-answer-is-a-renewal': {
    of: 'polling.js',
    killedBy: 'leads-with-a-claim',
    bug: 'It takes any answer to a keep-alive for a renewal, even a TTL of 0, and leads again.',
    edits: [
      [
        ['if (!this.leading) return;', 'const sentAt'],
        ['if (this.stopped) return;', 'const sentAt'],
      ],
      ['if (TTL === 0 || !this.leading) return;', 'if (this.stopped) return;'],
    ],
  },
  'waiter-outlives-its-key': {
    of: 'queue.ts',
    killedBy: 'leads-with-a-claim',
    bug: 'Once in line, it only waits for older keys to go, and never checks that its own is still there.',
    edits: [
      ['await lease.guard(etcd.put(', 'const mine = await lease.guard(etcd.put('],
      [
        'await lease.guard(etcd.get(`${election}/`, { prefix: true }));',
        'await etcd.get(`${election}/`, { prefix: true });',
      ],
      [
        ['const place = line.findIndex((kv) => kv.key === key);', 'if (place < 0) return;'],
        ['const place = line.filter((kv) => kv.createRevision < mine.revision).length;', 'if (this.stopped) return;'],
      ],
      ['this.env.lead(line[0].createRevision);', 'this.env.lead(mine.revision);'],
      ['await lease.guard(changed);', ['await changed;', "if (this.stopped) throw new Error('Stopped');"]],
    ],
  },
  'key-without-a-lease': {
    of: 'one-key.ts',
    killedBy: 'every-key-has-a-lease',
    bug: 'It keeps a lease alive, but never ties its key to it.',
    edits: [['value: id, lease: session.lease }', 'value: id }']],
  },
  'announces-itself-without-the-lease': {
    of: 'queue.ts',
    killedBy: 'every-key-has-a-lease',
    bug: 'The winner puts its key again to say that it leads, which takes the key off its lease.',
    edits: [['if (place === 0) {', ['if (place === 0) {', '  await lease.guard(etcd.put(key, `${id} leads`));']]],
  },
  'late-renewal-ends-before-the-tick': {
    of: 'ticker.ts',
    killedBy: 'steps-down-in-time',
    bug: 'A late renewal makes it lead again at once, even if that proof ends before the next tick.',
    edits: [
      ['TICK_MS = 100', 'TICK_MS = 50'],
      [
        'if (TTL === 0 ||',
        [
          'if (this.token !== undefined && !this.stopped && this.env.now() < this.provenUntil) this.env.lead(this.token);',
          'if (TTL === 0 ||',
        ],
      ],
    ],
  },
  'wins-with-less-than-a-tick-left': {
    of: 'ticker.ts',
    killedBy: 'steps-down-in-time',
    bug: 'It leads on a win if 80 ms of its proof are left, but its next tick may be 100 ms away.',
    edits: [
      [
        ['if (first.key === key) this.token = first.createRevision;', 'this.decide();'],
        [
          'if (first.key !== key || this.stopped) return;',
          'this.token = first.createRevision;',
          'if (this.env.now() < this.provenUntil - 80) this.env.lead(this.token);',
        ],
      ],
    ],
  },
  'wins-between-two-fast-ticks': {
    of: 'ticker.ts',
    killedBy: 'steps-down-in-time',
    bug: 'It leads on a win however little of its proof is left, but its next tick may be 10 ms away.',
    edits: [
      ['TICK_MS = 100', 'TICK_MS = 10'],
      [
        ['if (first.key === key) this.token = first.createRevision;', 'this.decide();'],
        [
          'if (first.key !== key || this.stopped) return;',
          'this.token = first.createRevision;',
          'if (this.env.now() < this.provenUntil) this.env.lead(this.token);',
        ],
      ],
    ],
  },
  'margin-just-under-the-tick': {
    of: 'ticker.ts',
    killedBy: 'steps-down-in-time',
    bug: 'It leads on a win if 45 ms of its proof are left, but its next tick may be 50 ms away.',
    edits: [
      ['TICK_MS = 100', 'TICK_MS = 50'],
      [
        ['if (first.key === key) this.token = first.createRevision;', 'this.decide();'],
        [
          'if (first.key !== key || this.stopped) return;',
          'this.token = first.createRevision;',
          'if (this.env.now() < this.provenUntil - 45) this.env.lead(this.token);',
        ],
      ],
    ],
  },
  'old-win-meets-new-lease': {
    of: 'ticker.ts',
    killedBy: 'one-leader',
    bug: 'It starts a new round if one hangs, and credits the old round’s win to whichever lease it has by then.',
    edits: [
      [
        'await this.round().catch(() => {});',
        'await Promise.race([this.round().catch(() => {}), this.env.sleep(300)]);',
      ],
      ['const { ID, TTL } =', ['const before = this.lease;', 'const { ID, TTL } =']],
      [
        'this.lease = ID;',
        ['if (this.lease !== before || sentAt + ttl * 1000 < this.provenUntil) return;', 'this.lease = ID;'],
      ],
      [
        'if (first.key === key) this.token =',
        'if (first.key === key && this.env.now() < this.provenUntil) this.token ??=',
      ],
    ],
  },
  'event-is-a-last-proof': {
    of: 'queue.ts',
    killedBy: 'steps-down-in-time',
    bug: 'As its proof ends, it takes the news of a rival’s key for a new one.',
    edits: [
      [
        'return { id, ended,',
        [
          'const watch = env.etcd.watch(`${env.election}/`, { prefix: true }, (news) => {',
          "  const isRival = !news.canceled && news.events.some(({ type, kv }) => type === 'PUT' && kv.lease !== id);",
          '  if (isRival && env.now() > deadline - 100) deadline = env.now() + ttlMs;',
          '});',
          'void ended.then(() => watch.cancel());',
          'return { id, ended,',
        ],
      ],
    ],
  },
});
