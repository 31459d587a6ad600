# A further entry of the glossary. concept.ts explains the fields.

name: Leases
keywords: [locks, fencing tokens]

definition: >-
  A lease is a right that expires, such as a lock for ten seconds. If its holder crashes or is cut off, the others only
  have to wait. It is safe if the holder gives up before the grantor moves on, so the holder counts from before it
  asked, and leaves a margin for clocks that run at different rates. A paused holder can still act too late, so the
  resource should also refuse an older lease’s number, its fencing token.

goesWrong: >-
  Two controllers share a greenhouse’s sprinklers, and take turns by one-minute leases. The first asks for a lease,
  which is granted at once, but the answer spends twenty seconds in a congested radio link. The controller starts its
  minute when the answer arrives. The grantor’s minute ends twenty seconds sooner, and it hands the sprinklers to the
  second controller. One now opens the valves that the other closes, and the hammering bursts a pipe. Both clocks were
  perfect. They only began to count at different moments.

startWith: lease-lock
pictureFrom: lease-lock
incidents: [aws-dynamodb-2025-10-19]

source:
  what: >-
    Cary Gray and David Cheriton, “Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency”
  where: ACM Symposium on Operating Systems Principles, 1989

confusedWith:
  - id: failure-detectors
    difference: >-
      A detector guesses that a node has stopped, and may be wrong. A lease makes the guess true, because the holder has
      promised to stop by then.
  - id: physical-clocks
    difference: >-
      A lease does not need clocks that show the same time. It needs a bound on how far their rates differ.
  - id: leader-election
    difference: >-
      An election chooses a leader. A lease tells that leader how long it may assume that there is no other.
