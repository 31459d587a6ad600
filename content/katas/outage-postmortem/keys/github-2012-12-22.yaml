# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [reliable, homogeneous]
    whyRight: >-
      Pairs of servers judged each other over a network that froze. The upgrade behind that had gone well on similar
      devices, but not on these.
    defensible:
      topology: The switches had to work out the network’s paths afresh, which blocked traffic for about 90 seconds.
      latency: The file servers counted on prompt heartbeats, and a pause of about 90 seconds outlasted their timeouts.
    tempting:
      bandwidth: >-
        The network ran at half its uplink capacity for a while, but the post says that traffic was low enough to fit.
      administrator: The vendor stopped the agent, but was working with GitHub’s team, which had often done the same.
      no-fallacy: >-
        One fits plainly: the file servers trusted the network to deliver their heartbeats and their power-off orders.
    answer: |-
      “The network is reliable”: pairs of servers judged each other over a network that could pause. “The network is
      the same everywhere” is equally valid: the upgrade had gone well on similar devices, but not on these.
    lookFor:
      - Names a fallacy that fits, such as the network is reliable, or is the same everywhere.
      - Quotes a line that shows the named fallacy.
    quote:
      text: some of those commands were not delivered due to the compromised network
      tag: A

  failure-model:
    right: [silent-is-dead, clean-stop]
    whyRight: >-
      File servers took their silent partners for dead, although the network had only paused. A switch also kept its
      link up after its heartbeat had stopped.
    defensible:
      separate-sites: >-
        Partners stood in different racks for redundancy, but all the racks relied on one pair of switches.
      separate-copies: Many file servers hit the same heartbeat timeout together, and some pairs lost both servers.
    tempting:
      safe-operators: >-
        The vendor stopped just the one process that it meant to stop. The harm came from how the switches and file
        servers reacted.
      clean-restart: >-
        The post reports no damaged data. The hours went into finding which servers had been active, restarting them and
        checking them.
    answer: |-
      Assumed: a partner that is silent is dead, and a switch’s link normally dies together with its heartbeat.
      Violated: a pause in which both servers were alive, and a switch whose heartbeat had stopped while its link
      stayed up a little longer.
    lookFor:
      - Names the assumption, such as that silent means dead, or that a switch stops cleanly.
      - >-
        Shows what violated it: a pause across the network, or a switch that was half dead.

  time:
    right: [delay]
    whyRight: The network froze for about 90 seconds, which was longer than the file servers waited for a heartbeat.
    defensible:
      order: >-
        A switch missed its peer’s heartbeats before their link went down, and later the file servers raced to switch
        each other off.
      expiry: The heartbeat timeouts ran out during the freeze, although no clock was wrong.
    tempting:
      clock: The post mentions no wrong clock. The timeouts measured a real silence.
      long-recovery: >-
        Recovery did take over five hours, but time was also part of the cause: the freeze outlasted the heartbeat
        timeouts.
    answer: |-
      Clocks were not involved. Delay was: the network froze for about 90 seconds, longer than the file servers waited for a
      heartbeat, so they took live partners for dead.
    lookFor:
      - >-
        Clocks: no.
      - A network pause outlasted the heartbeat timeouts, or events raced.
    quote:
      text: This effectively caused all traffic between access switches to be blocked for roughly a minute and a half.
      tag: A

  detector:
    right: [aggressive]
    whyRight: >-
      Heartbeats timed out during a pause of about 90 seconds, so file servers ordered live partners to be switched off.
    defensible:
      unhelpful: The partners really were out of reach, but taking over from them left some pairs with both servers off.
    tempting:
      late: The file servers acted within a freeze of about 90 seconds. Waiting longer would have avoided the harm.
      blameless: >-
        The network recovered after about 90 seconds. The failovers that the heartbeat timeouts set off cost hours.
    answer: |-
      Yes, too aggressive: heartbeats timed out before a pause of some 90 seconds was over, and many file servers ordered their
      partners switched off.
    lookFor:
      - >-
        Too aggressive, or correct but unhelpful: the timeouts were shorter than the network pause.

  consensus:
    right: [two-leaders]
    whyRight: Some orders to switch a partner off never arrived, so both servers in some pairs claimed the active role.
    defensible:
      agreed: >-
        The switches failed over as designed and held a spanning-tree election, which blocked traffic for about 90
        seconds.
      no-leader: In some pairs the contest for the active role ended with both servers off and neither in charge.
    tempting:
      no-majority: >-
        The post mentions no majority rule. A server that lost contact tried to take over instead of stopping.
      by-hand: People chose the active servers during the recovery, but the failovers that did the harm were automatic.
    answer: |-
      Yes. In each pair a leader is chosen by heartbeat; the post mentions no quorum or term. Fencing is a message over the
      very network that had failed. Some of those orders were never delivered. When the network returned, both servers in some pairs claimed
      the active role, and they switched each other off.
    lookFor:
      - >-
        Says how leaders were chosen: by heartbeat in pairs of file servers, or by an election among the switches.
      - >-
        Shows the harm: fencing over the failed network did not hold, or the switches’ election blocked traffic.
    quote:
      text: a number of pairs were in a state where both nodes expected to be active for the same resource
      tag: A

  prevention:
    right: [quorums, leader-election, failure-detectors, failure-models]
    whyRight: >-
      Heartbeats gave up during a network pause (failure detectors, failure models). A pair has no majority (quorums),
      and its fencing needed the network that had failed (leader election).
    defensible:
      timing-models: The heartbeat timeouts assumed a limit on delay, and a freeze of about 90 seconds broke it.
      fallacies: GitHub knew that its file servers relied on the network to coordinate, and set out to change that.
      partitions: Partners that were cut off from each other both claimed the active role.
      consensus: Each server decided alone that it should be active, with no agreement from any other.
      replication: Recovery was slow partly because staff had to work out which copy in each pair was the newest.
      blast-radius: >-
        One switch upgrade reached much of the file storage, and GitHub resolved to try the next in a copy of production.
    tempting:
      overload: Traffic was low, and the post mentions no retries. The network was blocked, not busy.
      physical-clocks: No clock was wrong. The timeouts were simply shorter than the freeze.
    answer: |-
      Choose leaders with three or more votes, not two (quorums). Number the terms, and let the storage refuse an old leader (leader
      election). Wait out pauses as long as the network is known to have (failure detectors, timing models). Suspend failover during switch
      maintenance (failure models).
    lookFor:
      - Cites two concepts, each with a runbook action that would have changed this outage.
      - An action deals with the network freeze, the needless failovers or the slow recovery.

traps:
  - >-
    “STONITH rules out split brain”: not when its orders are lost.
  - >-
    “Two nodes can vote”: once they disagree, neither has a majority.
  - >-
    “Data was lost”: no loss is reported; the hours went into avoiding it.
  - >-
    “The reboot failed”: the freeze came later, when an agent on one switch was stopped for diagnosis and its links
    stayed up.
  - Confusing it with September 2012 (MySQL) or October 2018.
