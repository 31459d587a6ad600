# An entry of the glossary. concept.ts explains the fields.

name: Network partitions
keywords: [CAP theorem]

definition: >-
  A partition splits nodes into groups that work but cannot reach each other. While it lasts, a node that is asked must
  either answer from what its side knows, or refuse: no system answers as a single copy would (consistency) and from
  every node (availability) during a partition, which is the CAP theorem. When nothing is split the same trade-off
  remains in milder form, between speed and consistency: a node that answers without asking the remote copy is faster
  but may be wrong.

atWorkWhere: a node must choose between answering now from local data and waiting for nodes it can’t reach

goesWrong: >-
  An airline books seats at two sites, each with the full seating plan. A digger cuts the cable between them for an
  afternoon. Both sites keep selling, because management has promised that a customer is never turned away, and 61 seats
  are sold twice. The next afternoon’s post-mortem asks for a better cable. A better cable makes the choice rarer but
  does not remove it: with the other site out of reach, a site can refuse the sale, sell from its own allocation, or
  sell twice and settle later. The airline had chosen the third, without knowing that it had chosen.

startWith: quorum-register
pictureFrom: primary-backup
incidents: [github-2018-10-21, pagerduty-2013-04-13]

source:
  what: >-
    Seth Gilbert and Nancy Lynch, “Brewer’s Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant
    Web Services”; without a partition, Daniel Abadi, “Consistency Tradeoffs in Modern Distributed Database System
    Design”
  where: ACM SIGACT News 33(2), 2002; IEEE Computer 45(2), 2012

confusedWith:
  - id: replication
    difference: >-
      Lag is a copy that is behind and will catch up. A partition forces a decision now, and two sides that both accept
      writes will not simply catch up.
  - id: quorums
    difference: >-
      A quorum rule is one way to choose: the smaller side refuses. The choice itself, and its price, is CAP.
  - id: fallacies
    difference: >-
      “The network is reliable” is why nobody thought of the cut. This concept is about what to answer while it lasts.
