# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [transport, latency]
    whyRight: >-
      A new way of streaming updates cost far more than benchmarks had shown, and a typical write slowed from under 300
      ms to 2 s.
    defensible:
      no-fallacy: >-
        Both root causes lay inside the Consul servers, in the streaming code and the log store, rather than in the
        network.
      bandwidth: >-
        Ever more reads and writes went through one cluster, until a single channel inside Consul blocked and TCP
        buffers filled.
    tempting:
      reliable: The report blames no failed link or lost messages. Consul could be reached, but it was slow.
      homogeneous: The 128-core servers arrived after the outage began, and going back to 64 cores did not help.
    answer: |-
      “Transport costs nothing”: a newer way of streaming updates broke down under many streams with high churn, a cost that
      benchmarks had not shown. Or “latency is zero”: the voters could not keep up with writes, whose median went from under 300 ms to 2 s.
    lookFor:
      - Names a fallacy that fits, such as transport costs nothing or latency is zero, or argues that none does.
      - Quotes a line that shows the named fallacy.
    quote:
      text: due to it manifesting from a combination of both a large number of streams and a high churn rate
      tag: A

  failure-model:
    right: [clean-stop, separate-copies]
    whyRight: >-
      The design expected a minority of the five voters to crash. Instead they became slow, and the same load slowed a
      majority together.
    defensible:
      bounded-load: Streaming broke down under a very high load of both reads and writes.
      separate-sites: >-
        Servers at several sites all relied on one Consul cluster, and Roblox has since added a second data centre for
        its backend.
    tempting:
      silent-is-dead: No Consul server was cut off and taken for dead. The servers kept answering, but slowly.
      safe-operators: >-
        No command removed too much. Streaming was switched on gradually, and the last step worked for a day.
    answer: |-
      Assumed: a minority of the five voters may crash. What happened was slowness. A slow server is not a dead one (a gray
      failure), and the same load slowed a majority of nodes together (correlated).
    lookFor:
      - Names the assumption, such as that only a minority of voters fails, and by crashing.
      - >-
        Shows what violated it: servers that were slow rather than dead (gray), or a load or fault that hit many at once
        (correlated).
    quote:
      text: if hardware is merely slow rather than failing, it can impact overall Consul performance
      tag: A

  time:
    right: [delay]
    whyRight: Writes took seconds, and the leader was often out of step with the other voters.
    defensible:
      long-recovery: >-
        Two software faults caused the outage, and restarting the caches and services took 14 hours after Consul was
        stable.
    tempting:
      clock: The leader was out of step with the other voters in its data, not its clock.
      order: Writes queued for a shared channel, but the report describes none that was applied in the wrong order.
      no-time: Writes took 2 seconds instead of under 300 ms, and the restart took many hours.
    answer: |-
      No clock was involved. Unbounded delays were: writes took seconds, and the leader was often out of step with the other
      voters. That is a matter of timing models, not clocks.
    lookFor:
      - >-
        Clocks: no.
      - >-
        Durations mattered: writes that took seconds, or a restart that took hours.

  detector:
    right: [blinded]
    whyRight: >-
      The monitoring depended on Consul, the system that was failing, so the team lacked data for a search that took two
      days.
    defensible:
      aggressive: Services marked themselves unhealthy when the fault lay in Consul.
      unhelpful: >-
        The metrics rightly showed slow writes, but led the team to new hardware, which made the contention worse.
    tempting:
      late: >-
        Engineers were investigating from 13:37, before players were affected. Finding the cause was slow, but the first
        warning was not.
      blameless: >-
        The trouble was noticed early, but the monitoring relied on Consul, and losing it drew out the search for the
        cause.
    answer: |-
      Yes, several. The monitoring mattered most, and it was blinded: it depended on Consul itself, so the team
      lacked data during a search that took two days. Services also declared themselves unhealthy because the
      registry was slow: too aggressive. And the scheduler missed a fault, taking an unhealthy node for an empty
      one.
    lookFor:
      - At least one detector is named and classified, with its evidence.
      - Monitoring depended on what it watched.
    quote:
      text: There was a circular dependency between our telemetry systems and Consul
      tag: A

  consensus:
    right: [agreed]
    whyRight: >-
      Raft elected leaders as it should, and agreement held. But some of those leaders were slow, and Raft does not
      prefer a fast one.
    tempting:
      no-majority: >-
        A majority of nodes fell behind, but they were slow, not gone. Writes still completed, in about 2 seconds.
      no-leader: >-
        The elections succeeded, and the report calls the changes of leader normal. The trouble was that some winners
        were slow.
      two-leaders: >-
        The leader was often out of step with the other voters, but the report never describes two leaders at once.
    answer: |-
      Yes. Consul elects leaders through Raft, and the elections did what they promise. Nothing in them prefers a fast leader, and
      some elected leaders were slow, because the log store dealt with nearly a million free pages on writes; those were kept from staying
      leader in the end. Agreement held; progress crawled.
    lookFor:
      - Elections worked as specified, but also elected slow leaders.
      - >-
        Safety held, progress did not: no split brain, no lost quorum.
    quote:
      text: the cluster was healthy as long as certain servers were not elected as the leaders
      tag: A

  prevention:
    right: [blast-radius, failure-detectors, failure-models, overload]
    whyRight: >-
      Everything relied on one cluster, even its monitoring (blast radius). Under load (overload), that cluster became
      slow instead of dying (failure models, failure detectors).
    defensible:
      leader-election: Consul became stable only once the team kept slow leaders from staying elected.
      consensus: Every write went through one Raft leader and its log, including data that belonged in other stores.
      timing-models: Services relied on quick Consul writes, and failed when those took 2 seconds.
      fallacies: >-
        A test of what it costs to stream updates under Roblox’s own workload could have revealed the contention.
      replication: >-
        Copies could not keep up with writes, and restoring an old snapshot probably left the caches with wrong
        scheduling data.
    tempting:
      partitions: No split in the network caused this outage. The servers could reach each other, but were slow.
      quorums: >-
        More voters or a different majority would not have helped: new servers slowed down just like the old ones.
    answer: |-
      Do not let telemetry depend on what it watches, and do not put everything on one cluster (blast radius). Watch for slowness,
      not only for death (failure detectors, failure models). Replace slow leaders (leader election). Let players back in gradually, as was
      done (overload).
    lookFor:
      - Cites two concepts, each with a runbook action that would have changed this outage.
      - An action deals with the reliance on one cluster, its load or slowness, the lost monitoring or the slow restart.

traps:
  - >-
    “A bug in Raft”: the protocol did what it specifies.
  - >-
    “Too many players”: traffic was one of the wrong theories.
  - >-
    “Bigger machines fix it”: 128 cores made it worse.
  - >-
    “One root cause”: there were two, nearly unrelated.
