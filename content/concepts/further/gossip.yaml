# A further entry of the glossary. concept.ts explains the fields.

name: Gossip
keywords: [epidemic, anti-entropy]

definition: >-
  In gossip, each node tells a few others what it knows, again and again, until all know it. With random partners, the
  number of informed nodes roughly doubles at first in each round, so news crosses a cluster in a logarithmic number of
  rounds. No node is essential, and a later exchange repairs a lost message. Fewer partners and larger batches save
  messages, and cost time.

goesWrong: >-
  A harbour’s buoys share their tide readings by radio. Each buoy repeats every new reading to all the others, which
  works well in a trial with five. The harbour then installs eighty. One reading now causes over six thousand
  transmissions, and the channel is never quiet. Readings collide and are sent again, and the batteries last nine days
  instead of a year. A pilot who asks for the depth gets a figure from an hour ago. Each buoy hears every reading dozens
  of times, and needed it once.

startWith: efficient-broadcast
incidents: []

source:
  what: >-
    Alan Demers and others, “Epidemic Algorithms for Replicated Database Maintenance”
  where: ACM Symposium on Principles of Distributed Computing, 1987

confusedWith:
  - id: crdts
    difference: >-
      Gossip carries updates to every node, in any order and perhaps twice. A CRDT says how to merge them so that
      neither matters.
  - id: consensus
    difference: >-
      Gossip spreads facts, and no node knows when all have them. Consensus chooses one of several values, for good.
