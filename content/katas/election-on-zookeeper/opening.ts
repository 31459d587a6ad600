import type { Script } from '#content/opening/script.ts';

const zooKeeper = 2;
const resource = 3;

export const script: Script = {
  paragraphs: [
    'Some jobs must run on one server at a time. So the servers, or **nodes**, **campaign** to be the **leader**, which alone writes to a shared **resource**.',
    '**ZooKeeper** is a small, reliable store. Each node creates a numbered entry there, a **znode**, and the lowest number leads. A silent node loses its **session**, and with it its znode.',
    'A leader that is cut off must **step down** before then. A paused one cannot, so its writes carry a **token**, a number that rises with each leader, and the resource refuses older ones.',
  ],
  concepts: ['leader-election', 'failure-detectors', 'partitions'],
  caption: 'A leader is cut off (routine calls are not drawn)',
  solution: 'look-again.ts',
  rule: 'steps-down-in-time',
  schedule: [
    {
      kind: 'election',
      seed: 1,
      starts: [0, 100],
      ttlMs: 3000,
      latencyMs: [20, 20],
      fresh: false,
      lastsMs: 5000,
      drains: false,
    },
    { kind: 'cut', who: 0, at: 240, ms: 6000, direction: 'both', noticeMs: 8000 },
  ],
  omits: ['connect', 'ping', 'getChildren', 'exists'],
  steps: [
    {
      event: { node: zooKeeper, sent: [{ to: 0, type: 'A1-…7' }] },
      sentence: 'In its session A1, node A creates a znode, which gets number 7.',
    },
    {
      event: { node: resource, message: { from: 0, body: { token: 7, refuses: false } } },
      sentence: 'No number is lower, so node A leads, with token 7.',
    },
    {
      event: { node: zooKeeper, sent: [{ to: 1, type: 'B1-…8' }] },
      sentence: 'Node B gets number 8, and waits for znode 7 to go.',
    },
    {
      event: { node: 0, ledger: { cause: 'cut' }, state: { role: 'leader' } },
      sentence: 'The network cuts node A off from ZooKeeper.',
    },
    {
      event: { node: 0, ledger: { deeds: [{ what: 'DISCONNECTED' }, { kind: 'follow' }] } },
      sentence: 'Node A gets no answers, and steps down while its session is surely alive.',
    },
    {
      event: { node: zooKeeper, ledger: { cause: 'expiry' }, sent: [{ to: 1, type: 'NODE_DELETED' }] },
      sentence: 'Only later does ZooKeeper end the session, delete znode 7 and tell node B.',
    },
    {
      event: { node: resource, message: { from: 1, body: { token: 8, refuses: false } } },
      sentence: 'Node B leads, with token 8. For a moment there was no leader, but never two.',
    },
  ],
};
