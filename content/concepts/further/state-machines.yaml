# A further entry of the glossary. concept.ts explains the fields.

name: Replicated state machines
keywords: [state machine replication]

definition: >-
  If copies of a deterministic program start alike and apply the same commands in the same order, they stay alike. A log
  fixes that order, and consensus or a primary decides each entry. A retried command may enter the log twice, so the
  state must also record which requests it has answered. A snapshot of that whole state lets a node discard the log
  before it.

goesWrong: >-
  A canteen keeps its meal cards on three servers, which share a log. A till sends a top-up of twenty pounds, gets no
  answer, and sends it again. Both copies enter the log. Two servers remember the first, and skip the second. The third
  has just restarted from a snapshot taken between the two, which holds the balances but not the answered requests. It
  applies the top-up again. From then on, the card’s balance depends on which server a till asks, although all three
  logs are identical.

startWith: replicated-store
pictureFrom: replicated-store
incidents: [etcd-2022-04]

source:
  what: >-
    Fred Schneider, “Implementing Fault-Tolerant Services Using the State Machine Approach: A Tutorial”
  where: ACM Computing Surveys 22(4), 1990

confusedWith:
  - id: consensus
    difference: >-
      Consensus decides one value. A replicated state machine needs a decision for each entry of its log, and must then
      apply them in order.
  - id: idempotency
    difference: >-
      A log makes all copies apply the same commands. It does not stop them all from applying one command twice.
