# An entry of the glossary. concept.ts explains the fields.

name: Vector clocks

definition: >-
  One counter per node, carried by every event, message or version: how much of each node’s history lies behind it. If
  one vector has no larger entry than another and at least one smaller, its event happened before the other’s; if each
  has a larger entry, the two are concurrent and neither could have known of the other. Unlike a single counter, a
  vector therefore shows exactly whether one event could have influenced another, at the price of one entry per node.

atWorkWhere: two changes made without knowledge of each other must be distinguished from one that replaced the other

goesWrong: >-
  Two surgeons plan the same operation on tablets without reception. One adds an allergy, the other moves the date. Back
  in the corridor, the server receives the plan with the allergy, then the plan with the new date, which never contained
  the allergy; it keeps whichever was saved last, and the allergy is gone. Neither plan was older in any sense that
  matters, since neither surgeon had seen the other’s. With a counter per tablet the server would have found each
  version ahead of the other in one place, kept both, and asked.

startWith: logical-clocks
pictureFrom: logical-clocks
incidents: [github-2018-10-21]

source:
  what: >-
    Colin Fidge, “Timestamps in Message-Passing Systems That Preserve the Partial Ordering”; independently Friedemann
    Mattern, “Virtual Time and Global States of Distributed Systems”
  where: Australian Computer Science Conference, 1988; Workshop on Parallel and Distributed Algorithms, 1988

confusedWith:
  - id: happens-before
    difference: >-
      Happens-before is the relation itself. A Lamport counter respects it; only a vector lets you reconstruct it and
      find concurrent events.
  - id: physical-clocks
    difference: >-
      A timestamp says when a change was made; a vector says what its author had seen. Perfect clocks would still let
      the later of two concurrent edits erase the earlier.
  - id: replication
    difference: >-
      Copies that differ are a matter of replication; vectors tell you whether one supersedes the other or both must be
      kept.
