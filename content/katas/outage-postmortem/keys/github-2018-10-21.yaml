# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [reliable, latency]
    whyRight: >-
      A link failed for 43 seconds, which started the outage. It lasted because applications in the East could not bear
      a trip across the country for each write.
    defensible:
      topology: Orchestrator moved the primaries to the West, a topology that the applications could not support.
    tempting:
      bandwidth: >-
        The link was cut, not full. Downloading the backups was slow, but GitHub tested restores daily and knew how long
        they took.
      no-fallacy: >-
        Two fit plainly: a link failed, and the applications could not cope with a round trip across the country.
    answer: |-
      “The network is reliable” was violated first: for 43 seconds the network hub in the East could not reach the primary East Coast
      data centre. It triggered the outage but does not explain why it lasted a day. “Latency is zero” does: once the primaries, the databases that take writes, were in the
      West, applications in the East paid a round trip across the country for every write, and could not work that way.
    lookFor:
      - Names a fallacy and quotes the line that shows it.
      - Distinguishes the trigger (the cut link) from what prolonged the outage (primaries far from the applications).
    quote:
      text: unable to cope with the additional latency introduced by a cross-country round trip
      tag: A

  failure-model:
    right: [silent-is-dead]
    whyRight: >-
      The design treated an unreachable primary as crashed. It was alive, and held writes that the West never saw.
    tempting:
      safe-operators: >-
        Maintenance work cut the link, but the report mentions no mistaken command. The harm came from the automatic
        failover.
      separate-sites: Only one data centre was cut off. The other two sites kept working and formed a majority.
      clean-restart: >-
        No database crashed. The copies differed because each coast held writes that the other had never seen.
    answer: |-
      Two models, which do not agree. The part that manages the databases (Orchestrator) was built to survive a partition, and did.
      The data was treated as if a primary that cannot be reached had crashed, and as if what it had not replicated yet did not matter. It was
      alive, and it held writes that the West never saw: 954 on one busy cluster. The West then took writes of its own for about 40 minutes,
      so there was no safe way back.
    lookFor:
      - >-
        Database management tolerated a partition: held.
      - >-
        The data: an unreachable primary was taken for a dead one, its unreplicated writes for negligible: violated.
      - >-
        Puts a figure on it: 43 s, 954 writes, or about 40 minutes.

  time:
    right: [order]
    whyRight: The East and the West each took writes that the other lacked, so the same data had two histories.
    defensible:
      delay: Database calls had to cross the country, which took longer than the applications could bear.
      expiry: During the recovery, about 200,000 queued webhook payloads outlived their time limit and were dropped.
      long-recovery: A cut link started the outage, and restoring terabytes from backups took hours.
    tempting:
      clock: >-
        The report mentions no wrong clock. Even with perfect clocks, each coast would have held writes that the other
        lacked.
      no-time: The two coasts’ histories diverged, and the restore that repaired them took hours.
    answer: |-
      No clock caused it. Order did: after 22:52 there were two histories of the same data, the East’s last seconds and the
      West’s minutes, and neither happened before the other. Times of day could have sorted the rows, but not said which write knew of
      which.
    lookFor:
      - Clocks were not a cause.
      - Shows what did matter, such as two concurrent histories that cannot simply be merged.
    quote:
      text: >-
        the database clusters in both data centers now contained writes that were not present in the other data center
      tag: A

  detector:
    right: [unhelpful]
    whyRight: >-
      The East really was unreachable, but only for 43 seconds. Acting on that moved the primaries across the country,
      which cost hours.
    defensible:
      aggressive: Orchestrator gave up on working primaries rather than wait out a cut of 43 seconds.
    tempting:
      late: Orchestrator reacted within the 43 seconds, and alerts fired two minutes after the cut.
      blameless: Orchestrator behaved as configured, but its failover turned a cut of 43 seconds into a day of trouble.
    answer: |-
      Yes, and it was correct but unhelpful. The East really could not be reached. But “can I reach it?” is not what the
      decision needed: switching to databases across the country costs hours, and the cut was over in 43 seconds.
    lookFor:
      - >-
        A detector was involved: it led to the switch to the West.
      - Classifies it as correct but unhelpful, or as too aggressive, and says what the decision would have needed.

  consensus:
    right: [agreed]
    whyRight: >-
      A majority of Orchestrator’s nodes agreed through Raft to promote primaries in the West, just as they were
      configured to.
    defensible:
      two-leaders: >-
        This fits the databases, though not Raft: the old primaries stayed alive and took writes that the new ones never
        saw.
    tempting:
      no-consensus: >-
        A vote did matter: Orchestrator’s nodes formed a majority through Raft, and databases in the West took over.
      no-majority: The nodes in the West and in the public cloud still made a majority, so Orchestrator carried on.
      by-hand: People planned the move back to the East, but Orchestrator made the first failover automatically.
    answer: |-
      Yes. Orchestrator’s nodes agree through Raft; those in the West and in the public cloud in the East formed a majority, or quorum, and
      promoted primaries in the West. That was as designed, and as configured. Raft never covered the rows in MySQL: agreeing on who leads is
      not agreeing on what has been written.
    lookFor:
      - A leader election took place and behaved as designed and configured.
      - MySQL’s data was not under that consensus.
    quote:
      text: >-
        Orchestrator’s actions behaved as configured, despite our application tier being unable to support this topology
        change.
      tag: A

  prevention:
    right: [leader-election, failure-detectors, partitions, replication]
    whyRight: >-
      A split of 43 seconds (partitions) was enough to promote primaries across the country (failure detectors, leader
      election). The old primaries held writes that the new ones lacked (replication).
    defensible:
      fallacies: A test with a distant primary would have shown that the applications could not bear the latency.
      failure-models: GitHub had never seen a partition this large, and resolved to rehearse such failures.
      timing-models: The applications relied on short delays to the primary, and the failover rules ignored that limit.
      happens-before: A check that the new primary had seen all the old one’s writes would have stopped the promotion.
      vector-clocks: A counter per site would have shown at once which writes the other coast had never seen.
      consensus: Raft covered the choice of primaries, but not the writes that they had accepted.
      quorums: A majority could form, and move the primaries, without the site that held the latest writes.
      overload: Replicas fell further behind under peak load until the team spread the reads over more servers.
      blast-radius: >-
        One brief cut moved many clusters at once, and GitHub’s first fix was to keep failovers within a region.
    tempting:
      physical-clocks: No clock was wrong, and better timestamps would not have merged the two histories.
      idempotency: The report blames no request that ran twice. The trouble was writes that had reached only one coast.
    answer: |-
      Keep promotions inside a region, or ask how long the primary has been unreachable (failure detectors, leader election). Refuse
      writes at the old primary from the moment that a new one is chosen, and know how far the new one lags behind (leader election,
      replication). Decide beforehand what to give up while split (partitions). Test the applications with a primary that is far away
      (fallacies).
    lookFor:
      - Cites two concepts, each with a runbook action that would have changed this outage.
      - An action deals with the failover, the unreplicated writes or the slow recovery.

traps:
  - >-
    “Raft elected two leaders”: one quorum elected once. The data diverged, not the election.
  - >-
    “The link from coast to coast was cut”: the cut was between a hub and a data centre, both in the East.
  - >-
    “Git data was corrupted”: it was the metadata in MySQL.
  - >-
    “User data was lost”: the report says that ultimately none was.
