# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [administrator]
    whyRight: >-
      The building’s operator and the utility controlled the power, and Cloudflare learned late that its source had
      changed.
    defensible:
      no-fallacy: A loss of power and hidden dependencies caused it, and neither is strictly a belief about the network.
      reliable: Some services assumed that they could always reach Kafka and ClickHouse in PDX-04.
      topology: Some services depended on one particular site, and Cloudflare had never tested removing all of it.
      homogeneous: Any two sites were meant to be enough, but only PDX-04 ran Kafka and ClickHouse.
      bandwidth: After the failover, a rush of API calls overwhelmed the recovery site.
    tempting:
      latency: The report blames no network delay. The site lost power and stopped answering altogether.
    answer: |-
      “There is one administrator.” Power, generators and the sequence of switching belonged to the operator of the building
      and to the utility; Cloudflare learned of the change of power source late, and of dependencies between its own teams’ services only when
      the site was gone.
    lookFor:
      - Ties the fallacy to a fact, such as another company running the power or services depending on one site.
      - Quotes a line that supports the choice.
    quote:
      text: >-
        Counter to best practices, Flexential did not inform Cloudflare that they had failed over to generator power.
      tag: A

  failure-model:
    right: [separate-sites]
    whyRight: >-
      The design could lose any one of three sites. But services that counted as highly available needed Kafka and
      ClickHouse, which ran in only one.
    tempting:
      bounded-load: >-
        A power failure started the outage. The rush of API calls came two hours later, at the recovery site.
      clean-restart: >-
        Cloudflare rebuilt the servers as a precaution, because their state was unknown. The report does not say that it
        was wrong.
      silent-is-dead: The site really was down. It had lost power, not just its network connection.
    answer: |-
      Sites fail independently, and any one of the three may be lost. The loss itself was in the model. The independence was not
      there: services that counted as highly available needed Kafka and ClickHouse, which ran in PDX-04 alone. The site’s own backup systems
      also failed together: generators tripped, batteries meant to last ten minutes began to fail after four, and breakers were faulty.
    lookFor:
      - >-
        Assumed: the loss of any one of three sites is survivable.
      - >-
        Violated: independence, because services depended on what ran in one site only.
      - Sees that losing the site was within the model.
    quote:
      text: >-
        a subset of services that were supposed to be on the high availability cluster had dependencies on services
        exclusively running in PDX-04
      tag: A

  time:
    right: [long-recovery]
    whyRight: A loss of power caused the outage, not a clock or a race. Rebuilding the servers then took hours.
    defensible:
      no-time: No clock, expiry or order of events caused the outage, although rebuilding the servers took hours.
    tempting:
      expiry: >-
        The batteries ran out of charge, which is a matter of capacity. No certificate, lease or other dated item
        expired.
      order: >-
        Some services had to restart in sequence, which slowed the recovery. But no changes raced, and no histories
        diverged.
    answer: |-
      Time played no part in the cause. Batteries that ran out early are a matter of capacity; no clock,
      expiry or race is to blame. But recovery was slow: rebuilding the configuration servers took three hours, and each of
      the other servers took between ten minutes and two hours.
    lookFor:
      - Says that time was not a cause, with a reason.
      - Restoring the services took hours.
    quote:
      text: Each server took between 10 minutes and 2 hours to rebuild.
      tag: A

  detector:
    right: [late]
    whyRight: The site lost a power feed at 08:50, but Cloudflare noticed nothing until its routers died at 11:44.
    defensible:
      unhelpful: The electrical protection correctly detected a ground fault, but it also shut down all ten generators.
      aggressive: The electrical protection shut down working generators because of a fault on a transformer.
      blameless: >-
        Cloudflare noticed the outage as it began, at 11:44, and power faults and hidden dependencies explain its length.
    tempting:
      blinded: >-
        Cloudflare’s tools could not see the power source even before the outage. The report mentions no loss of the
        responders’ monitoring.
      unnoticed: >-
        The power trouble began about three hours before the outage. The report cannot say whether the breakers were
        already faulty.
    answer: |-
      Too slow. The site lost a power feed at 08:50 and started its generators, but Cloudflare’s tools could
      not see that. Cloudflare first noticed when the routers died at 11:44, almost three hours later; the first notice from
      the operator came at 12:28.
    lookFor:
      - Names the detector, such as Cloudflare’s monitoring, which could not see the power source.
      - Gives evidence, such as the routers going down at 11:44 or the operator’s first notice at 12:28.
    quote:
      text: None of our observability tools were able to detect that the source of power had changed.
      tag: A

  consensus:
    right: [by-hand]
    whyRight: People decided at 13:40 to fail over to Europe. No machine elected anything.
    tempting:
      no-consensus: A standby did take over. At 13:40 people decided to fail over to the recovery sites in Europe.
      no-majority: Two of the three sites kept running, and the report mentions no lost majority.
      agreed: >-
        The other two sites carried on as planned, but the report describes no vote or election. People decided the
        failover to Europe.
    answer: |-
      None is reported. People decided at 13:40 to fail over to Europe, almost two hours after the routers had gone; no machine elected
      anything.
    lookFor:
      - >-
        No election: the failover was a human decision.

  prevention:
    right: [blast-radius, failure-models, replication, overload]
    whyRight: >-
      Critical services depended on data in one site (replication, blast radius), which Cloudflare learned only when
      that site failed (failure models). The site that took over then met a rush of requests (overload).
    defensible:
      failure-detectors: With a warning about the generators, Cloudflare would have moved services out of the site.
      fallacies: Another company ran the power, so the runbook should require it to report every change.
      partitions: A drill that cut off the whole of PDX-04 would have exposed the hidden dependencies.
    tempting:
      quorums: >-
        The two remaining sites were enough for the cluster. Services failed because they needed systems that ran only
        in the third.
      leader-election: >-
        The report mentions no failed election. Kafka and ClickHouse had no copy at the other two sites to take over.
    answer: |-
      Find the hidden dependencies by switching a whole site off (blast radius, failure models). Copy what
      the critical services need to more than one place (replication). Limit the rush on the site that takes over
      (overload). A warning from the operator about the power would also have helped (failure detectors).
    lookFor:
      - Cites two concepts, each with a runbook action.
      - One of them prepares for the loss of a whole site, for example with a drill, a second copy or an early warning.

traps:
  - >-
    “The CDN was down”: customer traffic was unaffected.
  - >-
    “Everything moved to Europe”: only a small part of the control plane did. Most services kept running at the other
    two sites.
