# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [no-fallacy, reliable]
    whyRight: >-
      The defect lay inside one member, where no fallacy applies. But the check for it relied on a remote call, and
      passed if that call failed.
    defensible:
      homogeneous: The check needs every member to hold the same revision, but members run at different speeds.
    tempting:
      latency: The dangerous gap lay between two saves inside one member. A faster network would not have closed it.
      secure: A bug and a crash corrupted the data. The postmortem mentions no attacker.
    answer: |-
      For the defect, none. For the check that should have found it, “the network is reliable”: it asks the other members by a remote
      call, and a call that fails counts as a pass.
    lookFor:
      - Names a fallacy for the check, such as the network is reliable; or none, for the defect, with the reason.
      - Quotes a line that shows it.
    # Worded as on etcd’s main branch, grammar included: a tidied quotation would not be found in the report.
    quote:
      text: they depend on HashKV grpc method, which might fail causing the check to pass
      tag: P

  failure-model:
    right: [clean-restart]
    whyRight: >-
      A member could save its position in the log before it had applied the entry. After a crash at that moment, it
      skipped the entry.
    defensible:
      good-data: A restarting member trusted its saved position, which was wrong, and skipped an entry.
    tempting:
      bounded-load: >-
        Heavy load brought on the crashes, but etcd is meant to survive a crash. The fault lay in what the member had
        saved.
      separate-copies: Every member had the bug, but it harmed only one that crashed at the wrong moment.
      clean-stop: The member did stop outright, and it ran normally after its restart. Its saved state was the problem.
    answer: |-
      Crash and recovery, with a disk that is intact. A member keeps what it applied and how far it got, and both must be saved
      together. After a refactoring, a periodic save could write the new position while the entry was still being applied. A member that
      crashed in between resumed from the wrong position and skipped an agreed entry. From then on the member answered wrongly: a value fault,
      without malice.
    lookFor:
      - >-
        Assumed: crash and recovery, from what is on disk.
      - >-
        Violated: position and data were not saved together, so recovery skipped an entry.
      - Afterwards the member gives wrong values, and nobody lies.

  time:
    right: [order]
    whyRight: >-
      Two steps inside one member raced: a periodic save could record the new position before the entry had been
      applied.
    defensible:
      no-time: >-
        No clock or late message caused it, and the log’s order was right, so you can see it purely as a save that was
        not atomic.
    tempting:
      clock: The periodic save ran on a timer, but no clock was wrong. The saved position counts log entries, not time.
      long-recovery: Writing the fix took almost two weeks, but the postmortem describes no slow restart or restore.
    answer: |-
      No clock was involved, and the entries in the log were in the right order. But two steps inside one member
      raced: a periodic save could record the new position before the entry itself had been applied. A crash in that
      brief gap made the member skip the entry.
    lookFor:
      - Clocks played no part, and the log’s order was right.
      - Sees that the position could be saved before the data, whether or not it calls that a race.

  detector:
    right: [unnoticed]
    whyRight: >-
      The defect shipped in June 2021, and was first reported in December. The check for corruption was off by default.
    tempting:
      blameless: >-
        A check for corruption existed, but it was off by default and could pass by mistake. Every reported case was
        found by hand.
      unhelpful: The check raised no alarm for anyone to act on, because users had not switched it on.
      late: >-
        The gap was months, not hours: the defect shipped in June 2021, and the first report came in December.
    answer: |-
      Yes: too slow, by months. The defect shipped in June 2021 and was first reported in December. The check for
      corruption was experimental and off by default, it was silent when its calls failed, and it compares only
      revisions that all members still hold. A single-member cluster cannot notice at all.
    lookFor:
      - >-
        The check was incomplete: off by default, or silent on error.
      - >-
        Classifies it as too slow: the defect went unnoticed for months.
    quote:
      text: There is no mechanism or tool for verifying that state database matches WAL.
      tag: P

  consensus:
    right: [agreed]
    whyRight: >-
      Every member held the same log, so consensus did its job. The harm came afterwards, when a member skipped an
      entry.
    defensible:
      no-consensus: The defect lay in how one member applied its log, so no vote or failover played a part in it.
    tempting:
      two-leaders: >-
        The members’ data differed, but they agreed on every entry of the log. One of them skipped an entry after a
        crash.
      no-leader: >-
        The postmortem mentions no failed election. The entries were committed, and one member then failed to apply them
        all.
    answer: |-
      Yes, in a subtle way. Consensus on the log held: every member had the same entries in the same order. It does not follow that
      all members reach the same state; each must also apply every entry exactly once.
    lookFor:
      - Agreement on the log held.
      - >-
        Agreement on the state did not follow: an entry was skipped when applied.

  prevention:
    right: [failure-models, replication, failure-detectors, consensus]
    whyRight: >-
      A crash between two saves (failure models) left one member’s data different (replication), although all agreed on
      the log (consensus). The check that could have noticed was off by default (failure detectors).
    defensible:
      idempotency: >-
        Each entry must take effect exactly once, so its changes and the record that it was applied must be saved
        together.
      happens-before: >-
        The position could be saved before the entry was applied, and a check on that order would have caught the defect.
      fallacies: The check for corruption could pass when its remote call failed.
      blast-radius: Version 3.5 was recommended for production before the project knew how it fared with early users.
    tempting:
      leader-election: It made no difference which member led. Any member could skip an entry after a crash.
      quorums: The skipped entries had already been committed. A larger quorum would not have made a member apply them.
      partitions: No network split was involved. The “partition” in the postmortem is part of a maintainer’s disk.
    answer: |-
      Save position and data in one transaction (failure models, replication). Kill members at random in tests, in every release
      (failure models). Switch the check on, and count a check that could not run as failed (failure detectors). Write down what
      consensus promises and what it leaves to the application of the log (consensus).
    lookFor:
      - Cites two concepts, each with a runbook action that would have changed this outage.
      - An action prevents the skipped entry, or finds it sooner.

traps:
  - >-
    “Raft is broken”: the log was agreed on.
  - >-
    “The copy in the minority heals itself”: it differs for good.
  - >-
    “It took clusters down”: they kept running and gave different answers.
  - >-
    “A backup would have shown it”: a backup copies the state of one member.
