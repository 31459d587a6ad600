# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [transport, topology]
    whyRight: >-
      Each front-end server kept a thread for every other, so each new server cost all the rest something. The servers
      also needed up to an hour to learn of a new one.
    defensible:
      no-fallacy: The limit that the servers hit was the operating system’s, not the network’s.
    tempting:
      bandwidth: The servers ran out of threads, not network capacity. The report mentions no congested link.
      reliable: The report blames no lost message or broken link. The limit was inside each server.
    answer: |-
      “Transport costs nothing”: every front-end server keeps an operating system thread for each of the others, so connecting
      to all of them grew more expensive with each server added. “Topology doesn’t change” is equally valid: members needed up to an hour to
      learn of new ones.
    lookFor:
      - Ties a fallacy to the threads per peer or the new members, or argues that none fits.
      - Quotes the line on threads per peer, or the one on learning of new members.
    quote:
      text: each front-end server creates operating system threads for each of the other servers in the front-end fleet
      tag: A

  failure-model:
    right: [separate-copies, clean-stop]
    whyRight: >-
      All the front-end servers passed the same limit on threads at about the same time. They did not stop, but ran on
      with useless shard maps.
    tempting:
      bounded-load: >-
        The report describes no rise in requests. The thread count grew with the number of servers, so extra capacity
        started the outage.
      safe-operators: The trigger was a small, deliberate addition of servers. No command removed too much.
      good-data: >-
        No part supplied the useless shard maps. Each server failed to finish building its own, because it had run out
        of threads.
    answer: |-
      Servers were expected to fail independently, and either to work or to stop. Instead all of them exceeded the same
      thread limit at about the same time. They did not crash: they could not finish building their shard maps, and carried on with
      useless ones. That is a gray failure, and a correlated one.
    lookFor:
      - >-
        Assumed: servers fail independently, or stop when they fail.
      - >-
        Violated: they all ran out of threads (correlated), or kept running with useless shard maps (gray).
    quote:
      text: >-
        the new capacity had caused all of the servers in the fleet to exceed the maximum number of threads allowed by
        an operating system configuration
      tag: A

  time:
    right: [long-recovery]
    whyRight: >-
      No clock or race caused the outage. The restart took about 12 hours, because only a few hundred servers could
      return per hour.
    defensible:
      no-time: No clock, expiry or order of events caused the outage, although restarting the fleet took hours.
    tempting:
      delay: >-
        News of a new server took up to an hour to spread, but that was normal. Faster news would have led to the same
        thread limit.
    answer: |-
      Time played no part in the cause. News of a new member spreads slowly, but that is normal, and not a clock fault.
      The restart did take about 12 hours, because only a few hundred of the many thousands of servers could return per hour.
    lookFor:
      - Blames neither a clock nor the slow spread of news about members.
      - The restart took many hours.
    quote:
      text: we could only add servers at the rate of a few hundred per hour
      tag: A

  detector:
    right: [aggressive]
    whyRight: >-
      A server that was merely slow to start risked being judged unhealthy and removed, which held the restart back.
    defensible:
      blinded: CloudWatch’s metrics and alarms failed with Kinesis, although the team’s own first alarms did fire.
      late: >-
        Servers were added from 2:44 to 3:47 AM, but no alarm warned of the rising thread count before errors appeared
        at 5:15 AM.
      unhelpful: >-
        The errors were real, but so varied that they slowed the diagnosis, and the leading suspect, memory, proved
        wrong.
    tempting:
      blameless: >-
        Health checks drew the outage out: the team restarted slowly so that busy servers would not be judged unhealthy
        and removed.
    answer: |-
      Yes, in recovery: servers that start slowly risked being judged unhealthy and being taken out again. That is too aggressive for
      a cold start, and one reason why only a few hundred were restarted per hour.
    lookFor:
      - >-
        Names a detector: the health checks during the restart, the missing alarm on threads, or the confusing errors.
      - Says how it delayed the diagnosis or the recovery.
    quote:
      text: >-
        these slow front-end servers could be deemed unhealthy and removed from the fleet, which in turn, would set back
        the recovery process
      tag: A

  consensus:
    right: [no-consensus]
    whyRight: The front-end servers only pass news to each other. None of them leads, and none waits for a majority.
    tempting:
      by-hand: Engineers removed the new servers and restarted the same fleet. They did not fail over to another.
      no-majority: The servers shared news of members and shards, but the report mentions no vote or majority.
    answer: |-
      None is reported. Front-end servers keep each other informed of members and shards, which is spreading news, not agreeing: none
      of them leads, and none waits for a majority.
    lookFor:
      - Says that neither consensus nor election is reported.

  prevention:
    right: [blast-radius, failure-detectors, overload]
    whyRight: >-
      One limit stopped the whole front end (blast radius), and no alarm watched the thread count (failure detectors).
      Starting was so costly that few servers could do it at once (overload).
    defensible:
      fallacies: Counting the cost of one thread per peer before adding servers would have revealed the limit.
      failure-models: >-
        Testing for limits that every server shares would have shown that the whole fleet could fail at once.
      quorums: >-
        No quorum was involved, but a change of membership started the outage, so checking each such change would have
        helped.
    tempting:
      consensus: The servers had no disagreement to settle. They ran out of threads while building their shard maps.
      partitions: >-
        The network did not split. The report’s “partitioned” fleet means separate servers for large services, which
        limits the blast radius.
    answer: |-
      Divide the front end into cells, so that one limit stops one cell (blast radius). Alert on thread count (failure detectors). Make
      starting cheap, and limit how many start at once (overload). Keep the status page independent of what it reports on (blast radius).
    lookFor:
      - Cites two concepts, each with a runbook action.
      - At least one action catches the thread limit early, keeps it from stopping every server, or speeds up the restart.

traps:
  - >-
    The wrong year: December 2021 was a different outage in the same region.
  - >-
    “More servers are always safer”: adding servers is what pushed all of them over the limit.
  - >-
    “Memory ran out”: suspected at first, and ruled out at 9:39 AM, when the cause was confirmed.
