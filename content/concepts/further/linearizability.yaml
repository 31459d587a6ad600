# A further entry of the glossary. concept.ts explains the fields.

name: Linearizability
keywords: [linearizable, strong consistency]

definition: >-
  An object is linearizable if each operation seems to take effect at one moment between its request and its reply.
  Clients then cannot tell many copies from one: once anybody has seen a value, nobody who asks later sees an older one.
  Operations that overlap may take effect in either order. The price is that a node cannot answer from its own copy
  unless it can rule out a newer one elsewhere.

goesWrong: >-
  A theatre keeps its seating plan on three servers. A clerk releases the last two seats, and a customer sees them on
  her phone. She calls her brother, who has the credit card, and he opens the same page. His request reaches a server
  that has not yet heard of the release, so he reads that the evening is sold out, and books a restaurant. All three
  servers agree a few seconds later. But the phone call ordered the two reads, and the later one returned the older
  plan.

startWith: quorum-register
pictureFrom: primary-backup
incidents: []

source:
  what: >-
    Maurice Herlihy and Jeannette Wing, “Linearizability: A Correctness Condition for Concurrent Objects”
  where: ACM Transactions on Programming Languages and Systems 12(3), 1990

confusedWith:
  - id: isolation
    difference: >-
      Linearizability orders single operations by real time. Isolation keeps whole transactions apart, and by itself
      need not follow real time. Strict serializability asks for both.
  - id: quorums
    difference: >-
      Overlapping quorums find every finished write. They are not enough: one read may see an unfinished write, and the
      next may miss it.
  - id: consensus
    difference: >-
      Linearizable reads and writes need no consensus. A linearizable compare-and-set does.
