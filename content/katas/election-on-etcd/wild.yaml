# Real systems that got an election on a lease wrong. A pass unlocks them. WildMistake, in
# content/kata-definition/kata.ts, explains the fields.

- rules: [leads-with-a-claim, steps-down-in-time, one-leader]
  what: >-
    Jepsen found that etcd’s own lock could tell a waiting client that it held the lock after that client’s lease had
    expired.
  where: etcd, issue 11456
  url: https://github.com/etcd-io/etcd/issues/11456

- rules: [steps-down-in-time, one-leader]
  what: >-
    Kubernetes had to change its early election so that a leader gave up when its TTL ran out, even if it could not
    reach etcd.
  where: Kubernetes, pull request 9239
  url: https://github.com/kubernetes/kubernetes/pull/9239

- rules: [steps-down-in-time]
  what: >-
    Kubernetes checked a leader’s renewal deadline only between calls, so one slow call could keep the leader in place
    past it.
  where: Kubernetes, pull request 65094
  url: https://github.com/kubernetes/kubernetes/pull/65094

- rules: [leads-with-a-claim]
  what: >-
    A PostgreSQL failover agent lost its lease while it waited in line, and later declared itself leader without a key.
  where: cagriekin/charts, issue 326
  url: https://github.com/cagriekin/charts/issues/326

- rules: [takes-over, a-leader-once-faults-stop]
  what: >-
    A candidate in etcd’s Go client watched only the key ahead of it, so it went on waiting after its own key had
    expired.
  where: etcd, pull request 22387
  url: https://github.com/etcd-io/etcd/pull/22387

- rules: [takes-over, a-leader-once-faults-stop]
  what: TiFlow’s servers kept campaigning with a lease that had expired, so every campaign failed.
  where: TiFlow, pull request 5753
  url: https://github.com/pingcap/tiflow/pull/5753

- rules: [follows-before-it-lets-go]
  what: Pinniped’s leader released its Kubernetes lease first, and only then stopped regarding itself as the leader.
  where: Pinniped, pull request 800
  url: https://github.com/vmware/pinniped/pull/800

- rules: [no-litter, hands-over]
  what: >-
    `Resign` in etcd’s Go client forgot its key even if the delete failed, so the key stayed and a second call did
    nothing.
  where: etcd, issue 22123
  url: https://github.com/etcd-io/etcd/issues/22123

- rules: [no-litter]
  what: A campaign in etcd’s Go client left its key behind when it failed on a compacted revision.
  where: etcd, issue 21128
  url: https://github.com/etcd-io/etcd/issues/21128

- rules: [every-key-has-a-lease]
  what: The key of Vault’s lock had no lease, so a server that died kept the lock.
  where: Vault, pull request 2526
  url: https://github.com/hashicorp/vault/pull/2526
