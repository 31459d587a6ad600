# Real systems that got an election or a lock wrong, nearly all on ZooKeeper. A pass unlocks them. WildMistake, in
# content/kata-definition/kata.ts, explains the fields.

- rules: [one-leader]
  what: >-
    Curator’s `LeaderLatch` took the lead as soon as the node ahead of it went, even if the real leader was still
    further ahead.
  where: Netflix Curator, issue 115
  url: https://github.com/Netflix/curator/issues/115

- rules: [steps-down-in-time, one-leader]
  what: >-
    A Helix node that was cut off stayed master until it reconnected and heard that its session had expired. By then
    another node was master too.
  where: Helix, issue 691
  url: https://github.com/apache/helix/issues/691

- rules: [steps-down-in-time, one-leader]
  what: Curator let a leader wait out a lost connection on a timer, and two clients could then lead at once.
  where: CURATOR-460
  url: https://github.com/apache/curator/issues/980

- rules: [leads-with-a-claim, one-leader]
  what: >-
    After its session had expired, Curator’s `LeaderLatch` led again on the old session’s node, and did not notice when
    ZooKeeper deleted it.
  where: CURATOR-696
  url: https://github.com/apache/curator/issues/1211

- rules: [follows-before-it-lets-go]
  what: Pinniped’s leader released its Kubernetes lease first, and only then stopped regarding itself as the leader.
  where: Pinniped, pull request 800
  url: https://github.com/vmware/pinniped/pull/800

- rules: [no-litter]
  what: >-
    A user showed that Curator’s lock would leave an unknown node behind if a create succeeded and its answer was lost.
  where: Netflix Curator, issue 3
  url: https://github.com/Netflix/curator/issues/3

- rules: [no-litter, takes-over, a-leader-once-faults-stop]
  what: >-
    After a lost connection, a waiting client of Ruby’s zk library created a second node, and then never got the lock.
  where: zk, issue 54
  url: https://github.com/zk-ruby/zk/issues/54

- rules: [handles-errors]
  what: Curator’s `getLeader` threw to its caller if a node went between listing the children and reading it.
  where: CURATOR-358
  url: https://github.com/apache/curator/issues/878

- rules: [a-leader-once-faults-stop]
  what: >-
    If the parent node was missing after a reconnection, Curator’s `LeaderLatch` ignored the error and never rejoined
    the election.
  where: CURATOR-724
  url: https://github.com/apache/curator/issues/1239

- rules: [sensible-pace, a-leader-once-faults-stop]
  what: After a reconnection, two of Curator’s candidates could go on replacing their own nodes for ever.
  where: Curator, pull request 430
  url: https://github.com/apache/curator/pull/430

- rules: [a-leader-once-faults-stop]
  what: Clients of Kazoo’s lock could deadlock after a short disconnection.
  where: Kazoo, pull request 170
  url: https://github.com/python-zk/kazoo/pull/170
