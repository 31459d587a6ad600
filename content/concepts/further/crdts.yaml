# A further entry of the glossary. concept.ts explains the fields.

name: CRDTs
keywords: [conflict-free replicated data types]

definition: >-
  A conflict-free replicated data type lets each copy accept updates alone, and guarantees that copies with the same
  updates have the same state. Its merge gives one result whatever the order, the grouping or the repeats. The type
  decides what concurrent updates mean: in an observed-remove set, a removal cancels only the additions that it has
  seen. It cannot enforce a limit across copies, such as a balance that stays above zero, without coordination.

goesWrong: >-
  A couple share a shopping list, which each phone saves whole, with the time of its last change. In a basement shop
  without a signal, he ticks off the bread. At home, a minute earlier, she has added their daughter’s medicine. When he
  comes up to the street, the phones compare times, and his list replaces hers. Both now show the same list, and neither
  shows a conflict. The medicine is gone, though nobody removed it: his phone had never seen it.

startWith: shopping-cart
pictureFrom: shopping-cart
incidents: []

source:
  what: >-
    Marc Shapiro, Nuno Preguiça, Carlos Baquero and Marek Zawirski, “Conflict-free Replicated Data Types”
  where: Symposium on Stabilization, Safety, and Security of Distributed Systems, 2011

confusedWith:
  - id: vector-clocks
    difference: >-
      Vector clocks detect that two updates are concurrent. A CRDT also says what their result is.
  - id: linearizability
    difference: >-
      A CRDT answers during a partition, so a read may miss an update. A linearizable object waits instead.
