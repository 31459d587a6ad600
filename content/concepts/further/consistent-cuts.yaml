# A further entry of the glossary. concept.ts explains the fields.

name: Consistent cuts
keywords: [Chandy–Lamport, snapshots]

definition: >-
  A cut divides each node’s events into before and after. It is consistent if no message is received before the cut but
  sent after it. The nodes’ states at such a cut, with the messages that cross it, form a global snapshot: a state that
  the system could have been in, though perhaps it never was. Nodes can record one while they keep working, and without
  a common clock.

goesWrong: >-
  A chain of tool shops counts its stock at noon on Friday. The northern shop counts early, and then sends six drills
  south. The southern shop unpacks them before it counts, so they appear on both lists. Meanwhile a van carries ten
  ladders from a shop that had not yet counted to one that already had, and they appear on neither. Head office cancels
  an order for drills, and reports the ladders as stolen. Every list was right when it was written, but together they
  describe no possible moment.

startWith: global-snapshot
pictureFrom: global-snapshot
incidents: []

source:
  what: >-
    K. Mani Chandy and Leslie Lamport, “Distributed Snapshots: Determining Global States of Distributed Systems”
  where: ACM Transactions on Computer Systems 3(1), 1985

confusedWith:
  - id: happens-before
    difference: >-
      Happens-before orders events. A consistent cut is a set of events that contains everything that happened before
      any of them.
  - id: state-machines
    difference: >-
      A state machine’s snapshot is one node’s state after part of a log. A global snapshot combines the different
      states of many nodes.
