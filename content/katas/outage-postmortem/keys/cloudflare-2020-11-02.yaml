# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [reliable]
    whyRight: >-
      The design trusted a pair of switches to deliver every packet, but one of them dropped some for about six minutes.
    tempting:
      secure: “Byzantine” names a kind of fault here. The post mentions no attacker.
      bandwidth: The switch dropped packets because it was faulty, not full. The later overload was in a database.
      no-fallacy: >-
        One fits plainly: a switch lost packets while its links still looked healthy.
    answer: |-
      “The network is reliable”: a pair of switches was trusted to carry the load if either of them fails, and one of them only half
      failed.
    lookFor:
      - The network is reliable.
      - Quotes a line that shows it.
    quote:
      text: >-
        the data plane (or forwarding plane) was not processing and forwarding all the packets received from connected
        devices
      tag: A

  failure-model:
    right: [clean-stop]
    whyRight: A switch half worked for about six minutes. Because it was not dead, its partner did not take over.
    defensible:
      silent-is-dead: Two healthy primaries were replaced because they could not report their health through etcd.
      good-data: >-
        The post says that Raft expects accurate information or none, and calls the members’ conflicting views
        Byzantine, though its postscript prefers “omission”.
      separate-copies: One defect sent all of a cluster’s replicas to be rebuilt at once.
      bounded-load: The main impact began when one primary had to take every read and was overloaded.
    tempting:
      separate-sites: >-
        The faulty switch served one rack. The replicas in the second data centre stayed available throughout.
      clean-restart: >-
        Nothing crashed, and no data was lost. The replicas were rebuilt because of a defect in how primaries were
        promoted.
    answer: |-
      Assumed: a switch works, or it is dead and the other takes over. One was only half working for about six
      minutes, and its partner did not take over. The post calls the fault Byzantine. Strictly, links dropped
      messages and nobody lied: an omission, and an asymmetric one, as some could still be reached. A postscript to
      the post agrees that omission is the better name.
    lookFor:
      - Names the assumption, such as that a switch works or is dead.
      - Shows what violated it. The half-working switch may be called Byzantine or an omission fault, with the reason.
    quote:
      text: no system fully failed—each entered a degraded state
      tag: A

  time:
    right: [long-recovery]
    whyRight: The switch was faulty for only six minutes, but rebuilding the first database replica took over six hours.
    defensible:
      delay: >-
        The databases’ health reports were held up for longer than the minute or so that the cluster manager would wait.
    tempting:
      order: >-
        The etcd members disagreed about who could be reached, but no histories diverged: etcd stopped taking writes.
      no-time: The switch recovered in six minutes, but rebuilding a replica took over six hours.
      clock: The post mentions no wrong clock. Lost packets set off the elections.
    answer: |-
      No clock was to blame, and the switch dropped packets rather than delaying them. Time mattered most in the
      recovery: the switch was faulty for six minutes, but the first replica of the authentication database was not
      rebuilt until 21:20, over six hours later.
    lookFor:
      - >-
        Clocks: no.
      - >-
        Names a duration that mattered: the hours of rebuilding, or a fault that outlasted the timeouts.

  detector:
    right: [aggressive]
    whyRight: >-
      A fault of a few minutes was enough to get the databases’ primaries replaced, and the replicas then had to be
      rebuilt.
    defensible:
      unhelpful: >-
        One etcd member was right that it could not reach the leader, but the elections that it called blocked all
        writes.
    tempting:
      late: Alerts began as the switch failed at 14:43, and new primaries were promoted two minutes later.
      blameless: >-
        The cluster manager replaced healthy primaries, which set off the long rebuild. Cloudflare then made it wait
        longer.
    answer: |-
      Yes, too aggressive: databases were promoted on a blip, and promoting more slowly is among the fixes. The lone
      member of the etcd cluster was right about its own link, and its suspicion was useless to the others.
    lookFor:
      - Too aggressive (promotion on a blip of minutes), or correct but unhelpful (the lone member’s elections).
      - >-
        Bonus: sees that the member’s suspicion was true for its link only.
    quote:
      text: >-
        the cure may be worse than the disease, and in fact we may not want to invoke the promotion process so quickly
      tag: A

  consensus:
    right: [no-leader]
    whyRight: >-
      One etcd member could not reach the leader, and kept calling elections. They blocked writes, although a majority
      was connected.
    defensible:
      agreed: >-
        This fits the databases, though not etcd: new primaries were chosen automatically and without error, and the
        harm followed.
    tempting:
      no-majority: >-
        Two of the three members, a majority, could reach each other throughout. Repeated elections blocked the writes.
      two-leaders: The lone member voted for itself but never won. Writes stopped, so nothing conflicting was decided.
      by-hand: People later sent reads to another data centre, but the elections and promotions were automatic.
    answer: |-
      Yes. One member of an etcd cluster (Raft) lost sight of the leader while it could still reach the third
      member, which reached both. It called election after election, and the elections blocked writes, although a
      majority was alive and connected. Progress was lost, but safety was preserved. The database manager, which
      needs etcd, then promoted new primaries.
    lookFor:
      - etcd kept holding elections although a majority was connected, or the databases’ promotion worked but did harm.
      - Progress was lost, but safety was preserved.
    quote:
      text: node 1 repeatedly initiated leader elections, voting for itself, while node 2 repeatedly voted for node 3
      tag: A

  prevention:
    right: [failure-detectors, leader-election, failure-models, replication]
    whyRight: >-
      A half-working switch (failure models) led one member to keep calling elections (leader election). Databases were
      then promoted too soon (failure detectors), and all their replicas had to be rebuilt (replication).
    defensible:
      consensus: One member’s repeated elections kept etcd from taking writes.
      blast-radius: >-
        A few minutes without etcd disturbed healthy databases, and took out all of a cluster’s replicas at once.
      timing-models: Promotion began after about a minute, while the switch recovered by itself in six.
      partitions: >-
        Two etcd members lost contact while both could reach the third, a partial partition that a drill could have
        covered.
      quorums: A connected majority could have kept working if the cut-off member had been ignored or removed.
      overload: The primary was overwhelmed by reads, and the team had to shed and divert load by hand.
      fallacies: A test with a link that loses packets could have revealed the repeated elections.
    tempting:
      physical-clocks: No clock was wrong, so better clocks would have changed nothing.
      vector-clocks: There were no conflicting writes to tell apart. The new primaries took over without losing data.
    answer: |-
      Promote more slowly (failure detectors). Keep a member that hears no leader from disturbing the rest (leader
      election, consensus). Count half-working parts among the faults, and test for them (failure models). Keep the
      replicas in service after a promotion: a defect forced them all to be rebuilt, and one database carried every
      read (replication, blast radius).
    lookFor:
      - Cites two concepts, each with a runbook action that would have changed this outage.
      - An action deals with the half-working switch, the elections, the hasty promotion or the loss of the replicas.

traps:
  - >-
    “The CDN was down”: the edge kept working.
