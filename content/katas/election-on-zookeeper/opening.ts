import type { Script } from '#content/opening/script.ts';

const zooKeeper = 2;
const resource = 3;

export const script: Script = {
  paragraphs: [
    'Some jobs must run on only one server at a time. The servers, or **nodes**, therefore **campaign** to be the **leader**, which alone writes to a shared **resource**, such as a database.',
    '**ZooKeeper** is a small, reliable store that lets them queue for the job. Each node creates a numbered entry, a **znode**, and the lowest number leads. The znode lasts as long as the node’s **session**, which ZooKeeper ends if the node stays silent. The next in line then takes over.',
    'But a silent leader may be alive. If the network has cut it off, it must **step down** before its session can end. If it is paused it cannot, so its writes carry a **token**, a number that rises with each leader, and the resource refuses older ones.',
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
      sentence: 'Node A joins the queue: in its session A1 it creates a znode, and ZooKeeper gives that the number 7.',
    },
    {
      event: { node: resource, message: { from: 0, body: { token: 7, refuses: false } } },
      sentence: 'No znode has a lower number, so node A leads, and writes with 7 as its token.',
    },
    {
      event: { node: zooKeeper, sent: [{ to: 1, type: 'B1-…8' }] },
      sentence: 'Node B gets number 8, so it waits for the znode just ahead of its own to go.',
    },
    {
      event: { node: 0, ledger: { cause: 'cut' }, state: { role: 'leader' } },
      sentence: 'The network cuts node A off from ZooKeeper, and neither can tell whether the other is alive.',
    },
    {
      event: { node: 0, ledger: { deeds: [{ what: 'DISCONNECTED' }, { kind: 'follow' }] } },
      sentence: 'Node A gets no answers, so it steps down while its session is still sure to be alive.',
    },
    {
      event: { node: zooKeeper, ledger: { cause: 'expiry' }, sent: [{ to: 1, type: 'NODE_DELETED' }] },
      sentence: 'Only later does ZooKeeper end the silent session, delete znode 7 and tell node B.',
    },
    {
      event: { node: resource, message: { from: 1, body: { token: 8, refuses: false } } },
      sentence:
        'Node B is now first, and leads with token 8: for a moment there was no leader, but there were never two.',
    },
  ],
};
