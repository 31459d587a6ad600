/** Mutants that choose the leader or its token wrongly. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'reads-then-puts': {
    of: 'polling.js',
    killedBy: 'one-leader',
    bug: 'It has just read that the key is free, so it puts the key without a comparison.',
    edits: [["compare: [{ key, target: 'createRevision', result: '=', value: 0 }],", 'compare: [],']],
  },
  'leads-when-the-one-ahead-goes': {
    of: 'queue.ts',
    killedBy: 'one-leader',
    bug: 'It leads as soon as the key ahead of it goes, although that one may not have been first in line.',
    edits: [
      [
        [
          '// The candidate ahead may go without ever leading, so look at the line again.',
          'await this.waitFor(line[place - 1], revision, lease);',
        ],
        [
          'await this.waitFor(line[place - 1], revision, lease);',
          'if ((await lease.guard(etcd.get(line[place - 1].key))).kvs.length > 0) continue;',
          'this.env.lead(line[place].createRevision);',
          'return lease.ended;',
        ],
      ],
    ],
  },
  'line-in-order-of-names': {
    of: 'queue.ts',
    killedBy: 'one-leader',
    bug: 'It takes the keys in the order in which etcd lists them, so a newcomer can go to the front.',
    edits: [['kvs.sort((a, b) => a.createRevision - b.createRevision)', 'kvs']],
  },
  'lease-as-token': {
    of: 'one-key.ts',
    killedBy: 'tokens-rise',
    bug: 'Its token is the id of its lease, and those come in no order.',
    edits: [['this.env.lead(revision);', 'this.env.lead(Number(session.lease));']],
  },
  'version-as-token': {
    of: 'queue.ts',
    killedBy: 'tokens-rise',
    bug: 'Its token is the version of its key, which is 1 for every new key.',
    edits: [['this.env.lead(line[0].createRevision);', 'this.env.lead(line[0].version);']],
  },
  'clock-as-token': {
    of: 'mirror.ts',
    killedBy: 'tokens-rise',
    bug: 'Its token is the time, but each node’s clock starts when the node does.',
    edits: [['this.env.lead(revision);', 'this.env.lead(this.env.now());']],
  },
  'token-follows-the-store': {
    of: 'ticker.ts',
    killedBy: 'lead-once',
    bug: 'In every round it takes the store’s revision as its token, and that moves while it leads.',
    edits: [
      ['this.stopped || this.token !== undefined) return;', 'this.stopped) return;'],
      ['const { responses } =', 'const { responses, revision } ='],
      ['this.token = first.createRevision;', 'this.token = revision;'],
    ],
  },
  'adopts-its-old-key': {
    of: 'polling.js',
    killedBy: 'tokens-rise',
    bug: 'After a restart it finds its own id in the key, renews that lease, and leads with the old token.',
    edits: [
      [
        'if (kvs.length > 0 || this.stopped) return;',
        ['const [old] = kvs;', 'if ((old && old.value !== id) || this.stopped) return;'],
      ],
      [
        'const { ID: lease } = await etcd.leaseGrant(ttl);',
        [
          'const { ID: lease, TTL: left } = await (old ? etcd.leaseKeepAlive(old.lease) : etcd.leaseGrant(ttl));',
          'if (left === 0) return;',
        ],
      ],
      ['= await etcd.txn({', '= old ? { succeeded: true, revision: old.createRevision } : await etcd.txn({'],
    ],
  },
  'token-cut-to-32-bits': {
    of: 'one-key.ts',
    killedBy: 'tokens-rise',
    bug: 'It cuts its token to 32 bits, which a busy store’s revisions outgrow.',
    edits: [['lead(revision)', 'lead(revision | 0)']],
  },
  'token-from-the-read': {
    of: 'polling.js',
    killedBy: 'tokens-rise',
    bug: 'Its token comes from the read that found the key free, but a rival may have led and left since.',
    edits: [
      ['const { kvs } =', 'const { kvs, revision: read } ='],
      ['const { succeeded, revision } =', ['const revision = read + 1;', 'const { succeeded } =']],
    ],
  },
  'token-outlives-a-rival': {
    of: 'polling.js',
    killedBy: 'tokens-rise',
    bug: 'It keeps its token until it sees a rival’s key, but a rival may lead and leave unseen.',
    edits: [
      ['timer = 0;', ['timer = 0;', 'token = 0;']],
      ['if (kvs.length > 0', ['if (kvs.some(({ value }) => value !== id)) this.token = 0;', 'if (kvs.length > 0']],
      ['lead(token)', 'lead((this.token ||= token))'],
    ],
  },
  'token-from-a-repeated-put': {
    of: 'queue.ts',
    killedBy: 'tokens-rise',
    bug: 'It repeats a put that fails soon, and leads with a `modRevision` that may have passed the next key’s.',
    edits: [
      [
        'await lease.guard(etcd.put(key, id, { lease: ID }));',
        [
          'const join = () => lease.guard(etcd.put(key, id, { lease: ID }));',
          'await join().catch((error) => (this.lease && this.env.now() < askedAt + 2000 ? join() : Promise.reject(error)));',
        ],
      ],
      ['lead(line[0].createRevision)', 'lead(line[0].modRevision)'],
    ],
  },
  'found-key-keeps-the-old-token': {
    of: 'queue.ts',
    killedBy: 'tokens-rise',
    bug: 'Only an answered put replaces its token, so a key that it finds after a failure gets that of an earlier one.',
    edits: [
      ['private stopped = false;', ['private stopped = false;', 'private token?: number;']],
      ['{ lease: ID })', '{ lease: ID }).then(({ revision }) => (this.token = revision), () => {})'],
      ['lead(line[0].createRevision)', 'lead(this.token ?? line[0].createRevision)'],
    ],
  },
});
