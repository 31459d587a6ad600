# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [administrator, reliable]
    whyRight: >-
      The provider decided how two of the data centres were connected. Both used one peering point, and it degraded.
    defensible:
      topology: The design rested on a picture of the network’s layout that left out the shared peering point.
      latency: The dispatcher lost its quorum because messages between the sites took too long.
    tempting:
      bandwidth: The post says that a peering point degraded. It never says that traffic filled a link.
      no-fallacy: The outage began with a failing network connection, so at least one of the eight fits plainly.
    answer: |-
      “There is one administrator”: how two data centres of a provider are connected was the provider’s business, and turned out to be
      through one point. “The network is reliable” is equally valid.
    lookFor:
      - Ties the chosen fallacy to the shared peering point or the slow links.
      - Quotes a line that shows the named fallacy.
    quote:
      text: we have since learned that two of the datacenters shared a common peering point
      tag: A

  failure-model:
    right: [separate-sites]
    whyRight: The design could lose any one of three sites, but two of them shared a peering point and failed together.
    defensible:
      clean-stop: >-
        The peering point degraded rather than stopped, and for a while most notifications still went out, but late.
    tempting:
      separate-copies: The two sites failed together because they shared a connection, not a bug.
      silent-is-dead: The design did allow for a site that was alive but cut off. It did not allow for two at once.
    answer: |-
      Assumed: any one of three sites may be lost, even by a partition, and the three share nothing. Violated: two of them shared a
      peering point, so they failed together. The loss of one was survivable, but the sites were not independent.
    lookFor:
      - >-
        Assumed: the independent loss of one site in three.
      - >-
        Violated: two shared a peering point (correlated), or that point was slow rather than dead.
    quote:
      text: >-
        something not specifically built into our design was the ability to survive the failure of two datacenters at
        once
      tag: A

  time:
    right: [delay]
    whyRight: Messages between the sites came so late that they counted as lost.
    tempting:
      no-time: >-
        No clock was wrong, but delay counts as time too: the post blames high latency for the lost quorum.
      long-recovery: Notifications stopped for 18 minutes, not hours, and late messages were the cause.
    answer: |-
      No clock was involved. Slowness was: messages between sites were late enough to count as lost, and no timeout can tell one from
      the other.
    lookFor:
      - >-
        Clocks: no.
      - >-
        Delay: slow enough to count as lost.

  detector:
    right: [late]
    whyRight: The first page came 14 minutes after the connection had begun to degrade, and named only one node.
    defensible:
      unhelpful: >-
        The first page rightly named a failed node, but led the engineer to try reviving it when the fault was in the
        network.
      blameless: >-
        Monitoring paged an engineer 24 minutes before notifications stopped, and the post blames a misconfiguration for
        the slow recovery.
      aggressive: The quorum was lost to high latency, so members that were only slow to answer counted as missing.
    tempting:
      blinded: >-
        The monitoring kept working, and raised alarms at 8:11 and 8:18. A good view of the links between hosts had
        never existed.
      unnoticed: >-
        The shared peering point had gone unnoticed, but it began to fail only 14 minutes before the first page.
    answer: >-
      Slow and partial. The first page came 14 minutes after the connection had begun to degrade, and named a single
      node.
    lookFor:
      - Backs its judgement with times, such as the 14 minutes from 7:57 to the first page at 8:11.
      - >-
        Says what the detector saw: the first page, for example, named just one node of the dispatching system.

  consensus:
    right: [no-majority]
    whyRight: >-
      Messages between the sites were too late for the dispatcher to form a quorum, so it stopped, as such a system
      should.
    tempting:
      no-leader: >-
        The post mentions no election. It says that the dispatcher could not form a quorum while two of its three sites
        were cut off.
      two-leaders: Without a quorum the dispatcher stopped, so no site acted alone.
      no-consensus: >-
        A vote did matter: notifications stopped when the quorum was lost, and resumed when it returned.
    answer: |-
      Yes. The dispatcher could not form a quorum while messages between the sites were late, and stopped. That is how a
      majority-based system is designed, and the right answer: better no notification for a while than two systems that send. A misconfigured
      coordinator service slowed the recovery, which was not by design.
    lookFor:
      - No quorum could be formed, and the dispatcher stopped.
      - >-
        As designed: stopping is correct for a majority-based system.
    quote:
      text: >-
        PagerDuty completely loses its ability to dispatch notification, as it couldn’t establish quorum due to high
        network latency
      tag: A

  prevention:
    right: [quorums, failure-models, blast-radius, partitions]
    whyRight: >-
      Two of three sites shared a peering point (failure models, blast radius). That one connection could separate a
      majority (quorums), and nothing was sent meanwhile (partitions).
    defensible:
      timing-models: High latency was enough to cost the dispatcher its quorum.
      failure-detectors: >-
        PagerDuty planned a watcher to restart failed processes, and a dashboard for the links between hosts.
      consensus: A misconfigured coordinator service slowed the recovery, and not all engineers knew ZooKeeper well.
      fallacies: PagerDuty relied on network paths that others ran, without knowing that two of them met at one point.
    tempting:
      overload: Notifications queued because the dispatcher had stopped. The post blames neither load nor retries.
      replication: >-
        The post reports no stale or lost data. More copies behind the same peering point would have been cut off too.
      leader-election: >-
        The post describes no rival leaders, and no rule for elections helps while a majority is out of reach.
    answer: |-
      Ask the providers what the sites share, and test it (failure models, blast radius). Spread members so that no
      single connection separates a majority (quorums). Decide beforehand what may still be sent while split
      (partitions). Set timeouts that allow for slow links between the sites (timing models).
    lookFor:
      - Cites two concepts, each with a runbook action that would have changed this outage.
      - An action deals with what the sites share, the lost quorum, or the slow detection and recovery.

traps:
  - >-
    “Two of three sites could still be reached”: two were cut off.
  - >-
    “Crashed nodes were the cause”: some processes did fail and were restarted by hand, but slow links cost the quorum.
  - >-
    “Add nodes in the same two regions”: they would share the same connection.
