/** Mutants that mistreat etcd, their rivals or their process. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'deletes-whoever-holds-the-key': {
    of: 'mirror.ts',
    killedBy: 'only-its-own',
    bug: 'It lets go with a plain delete, which may hit the key of a rival.',
    edits: [["compare: [{ key, target: 'lease', result: '=', value: bid.lease }],", 'compare: [],']],
  },
  'revokes-the-lease-that-it-read': {
    of: 'polling.js',
    killedBy: 'only-its-own',
    bug: 'It remembers the lease of the key that it read as its own, and revokes that on `stop`.',
    edits: [['if (kvs.length > 0 ||', ['this.lease = kvs[0]?.lease;', 'if (kvs.length > 0 ||']]],
  },
  'key-outside-the-election': {
    of: 'polling.js',
    killedBy: 'only-its-own',
    bug: 'It competes for the key `jobs-leader`, which is not part of `jobs`.',
    edits: [
      [
        'const { etcd, election: key, id, ttl } = this.env;',
        ['const { etcd, election, id, ttl } = this.env;', 'const key = `${election}-leader`;'],
      ],
    ],
  },
  'revoke-may-reject': {
    of: 'polling.js',
    killedBy: 'handles-errors',
    bug: '`stop` does not expect the revoke to fail, although the lease may have ended.',
    edits: [['leaseRevoke(this.lease).catch(() => {});', 'leaseRevoke(this.lease);']],
  },
  'timer-callback-rejects': {
    of: 'queue.ts',
    killedBy: 'handles-errors',
    bug: 'A keep-alive that fails rejects the promise of a timer’s callback, which nobody handles.',
    edits: [['leaseKeepAlive(id).catch(() => undefined);', 'leaseKeepAlive(id);']],
  },
  'polls-too-often': {
    of: 'polling.js',
    killedBy: 'sensible-pace',
    bug: 'A waiting node looks at the key five times a second.',
    edits: [['await this.env.sleep(500);', 'await this.env.sleep(200);']],
  },
  'retries-at-once': {
    of: 'one-key.ts',
    killedBy: 'sensible-pace',
    bug: 'After an error it tries again without a pause.',
    edits: [['await this.env.sleep(300);', '']],
  },
  'watches-from-the-revision-it-read': {
    of: 'one-key.ts',
    killedBy: 'sensible-pace',
    bug: 'Its watch begins one revision too early, so the leader’s old put wakes it again and again.',
    edits: [['startRevision: revision + 1', 'startRevision: revision']],
  },
  'deletes-an-old-key': {
    of: 'polling.js',
    killedBy: 'only-its-own',
    bug: 'It takes a key that is twenty revisions old for abandoned, and deletes it.',
    edits: [
      [
        'const { kvs } = await etcd.get(key);',
        [
          'const { kvs, revision: latest } = await etcd.get(key);',
          'if (!this.stopped && kvs[0] && latest - kvs[0].modRevision >= 20) await etcd.delete(key);',
        ],
      ],
    ],
  },
  'revokes-an-old-lease': {
    of: 'queue.ts',
    killedBy: 'only-its-own',
    bug: 'It revokes the lease of the key ahead if that key is a thousand revisions old.',
    edits: [
      [
        'if (place < 0) return;',
        [
          'if (place < 0) return;',
          'const ahead = line[place - 1];',
          'if (ahead && revision - ahead.createRevision > 1000) await lease.guard(etcd.leaseRevoke(ahead.lease));',
        ],
      ],
    ],
  },
  'overwrites-an-old-key': {
    of: 'polling.js',
    killedBy: 'only-its-own',
    bug: 'It takes over a key that is a million revisions old.',
    edits: [
      [
        'const { kvs } = await etcd.get(key);',
        ['const { kvs, revision: latest } = await etcd.get(key);', 'const created = kvs[0]?.createRevision ?? 0;'],
      ],
      ['kvs.length > 0 ||', '(created > 0 && latest - created < 1e6) ||'],
      ['value: 0 }', 'value: created }'],
    ],
  },
});
