# A further entry of the glossary. concept.ts explains the fields.

name: Atomic commit
keywords: [two-phase commit, 2PC]

definition: >-
  In an atomic commit, several nodes either all commit a transaction or all abort it, and any one of them may refuse.
  Two-phase commit collects the votes, and then announces the decision. A node that has voted yes has given up its right
  to abort, and must wait for that decision, even across a restart. So a coordinator that is down can block everybody.

goesWrong: >-
  A travel agent books a flight and a hotel together. The airline and the hotel both promise to hold their part, and the
  agent confirms the trip. The confirmation reaches the airline, but the hotel’s line is down. After ten minutes, the
  hotel’s system decides that the booking must have failed, and sells the room. The traveller lands at midnight with a
  valid ticket and nowhere to sleep. The time-out looked prudent, but silence could not tell the hotel which way the
  decision had gone.

startWith: atomic-commit
pictureFrom: atomic-commit
incidents: []

source:
  what: >-
    Jim Gray, “Notes on Data Base Operating Systems”
  where: In “Operating Systems, An Advanced Course”, Springer, 1978

confusedWith:
  - id: consensus
    difference: >-
      Consensus may choose any proposed value, and a majority is enough. A commit needs every participant’s yes.
  - id: isolation
    difference: >-
      Atomicity says that all parts of a transaction happen, or none. Isolation says that nobody sees some parts without
      the others.
