# A further entry of the glossary. concept.ts explains the fields.

name: Isolation
keywords: [serializability, serializable, two-phase locking, 2PL]

definition: >-
  Isolation limits what concurrent transactions see of each other. Under serializability, the result is as if they had
  run one at a time, and under strict serializability that order also follows real time. Two-phase locking achieves it
  by taking every lock before it releases any, and optimistic methods by checking at the commit that nothing they read
  has changed. Weaker levels wait less, and allow anomalies such as lost updates.

goesWrong: >-
  A charity moves five thousand pounds from its current account to its savings, which another server keeps. The transfer
  is atomic, and both servers will apply it. The first does so a moment sooner. Just then, the nightly report reads the
  new current account and the old savings, and finds five thousand pounds missing. It freezes both accounts and alerts
  the trustees. By morning the books balance to the penny, and nobody can find the loss. No money vanished: the report
  saw half of a transfer.

startWith: shard-transfers
pictureFrom: shard-transfers
incidents: []

source:
  what: >-
    Kapali Eswaran, Jim Gray, Raymond Lorie and Irving Traiger, “The Notions of Consistency and Predicate Locks in a
    Database System”
  where: Communications of the ACM 19(11), 1976

confusedWith:
  - id: atomic-commit
    difference: >-
      An atomic commit makes all shards reach the same decision. They still apply it at different moments, and isolation
      hides the gap.
  - id: linearizability
    difference: >-
      Each account may be linearizable on its own, while a reader of two accounts still sees half of a transfer.
