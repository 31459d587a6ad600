import type { Script } from '#content/opening/script.ts';

const etcd = 2;
const resource = 3;

export const script: Script = {
  paragraphs: [
    'Some jobs must run on one server at a time. So the servers, or **nodes**, choose a **leader**, which alone writes to a shared **resource**.',
    '**etcd** is a small, reliable key-value store. Every node **campaigns**: it tries to create the same key, and the winner leads. The key has a **lease**, a countdown that its owner restarts with **keep-alive** calls. When that runs out, etcd deletes the key.',
    'But a silent leader may only be paused. So its writes carry a **token**, a number that rises with each leader, and the resource refuses older ones.',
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
      sentence: 'Node A has a 3-second lease. Its transaction (txn) creates the key “jobs” unless it exists.',
    },
    {
      event: { node: resource, message: { from: 0, body: { token: 9997, refuses: false } } },
      sentence: 'Node A leads. Its token is 9997, etcd’s number for this change.',
    },
    {
      event: { node: 1, message: { type: 'compare failed' }, sent: [{ type: 'watch jobs' }] },
      sentence: 'Node B finds the key taken, and watches it.',
    },
    {
      event: { node: 0, kind: 'pause', state: { role: 'leader' } },
      sentence: 'Node A is paused, and sends no keep-alives.',
    },
    {
      event: { node: etcd, ledger: { cause: 'expiry' }, sent: [{ to: 1, type: 'DELETE jobs' }] },
      sentence: 'The lease runs out, so etcd deletes the key and tells node B.',
    },
    {
      event: { node: resource, message: { from: 1, body: { token: 9999, refuses: false } } },
      sentence: 'Node B creates the key and leads, with token 9999.',
    },
    {
      event: { node: resource, message: { from: 0, body: { token: 9997, refuses: true } } },
      sentence: 'Node A wakes up and writes, but the resource refuses 9997.',
    },
    {
      event: { node: 0, kind: 'timer', state: { role: 'follower' } },
      sentence: 'Node A sees that its lease is over, and steps down. It has done no harm.',
    },
  ],
};
