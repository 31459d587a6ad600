import type { Script } from '#content/opening/script.ts';

const etcd = 2;
const resource = 3;

export const script: Script = {
  paragraphs: [
    'Some jobs must run on only one server at a time. The servers, or **nodes**, therefore choose a **leader**, which alone writes to a shared **resource**, such as a database. When it dies, another must take over.',
    '**etcd** is a small, reliable key-value store that can settle this. Every node **campaigns**: it tries to create the same key, and the one that succeeds leads. The key has a **lease**, a countdown that its owner restarts with **keep-alive** calls. If the owner falls silent, etcd deletes the key.',
    'But a silent leader may only be paused, and wake up believing that it still leads. So each leader’s writes carry a **token**, a number greater than the previous leader’s, and the resource refuses older tokens.',
  ],
  concepts: ['leader-election', 'failure-detectors'],
  caption: 'A paused leader is replaced (routine calls are not drawn)',
  solution: 'one-key.ts',
  rule: 'tokens-rise',
  schedule: [
    {
      kind: 'election',
      seed: 1,
      starts: [0, 60],
      ttlMs: 3000,
      latencyMs: [20, 20],
      fresh: false,
      lastsMs: 5000,
      drains: false,
    },
    { kind: 'pause', who: 0, at: 160, ms: 3500 },
  ],
  omits: ['leaseGrant', 'leaseKeepAlive', 'leaseRevoke', 'watch'],
  steps: [
    {
      event: { node: etcd, message: { from: 0, type: 'txn: put jobs' }, sent: [{ type: 'succeeded' }] },
      sentence:
        'Node A has a lease of 3 seconds, and uses a transaction (txn) to create the key “jobs” unless it exists.',
    },
    {
      event: { node: resource, message: { from: 0, body: { token: 9997, refuses: false } } },
      sentence: 'That succeeded, so node A leads, and its token is 9997: the number that etcd gave this change.',
    },
    {
      event: { node: 1, message: { type: 'compare failed' }, sent: [{ type: 'watch jobs' }] },
      sentence: 'Node B finds the key taken, so it waits, and asks etcd to report any change to it.',
    },
    {
      event: { node: 0, kind: 'pause', state: { role: 'leader' } },
      sentence: 'Node A is paused, as in a long garbage collection, and sends no keep-alives.',
    },
    {
      event: { node: etcd, ledger: { cause: 'expiry' }, sent: [{ to: 1, type: 'DELETE jobs' }] },
      sentence: 'etcd cannot tell a pause from a crash: the lease runs out, so it deletes the key and tells node B.',
    },
    {
      event: { node: resource, message: { from: 1, body: { token: 9999, refuses: false } } },
      sentence: 'Node B creates the key and leads, with the greater token 9999.',
    },
    {
      event: { node: resource, message: { from: 0, body: { token: 9997, refuses: true } } },
      sentence: 'Node A wakes up and writes as if it still led, but the resource has seen 9999 and refuses 9997.',
    },
    {
      event: { node: 0, kind: 'timer', state: { role: 'follower' } },
      sentence: 'Node A sees that its lease has run out, and steps down without having done any harm.',
    },
  ],
};
