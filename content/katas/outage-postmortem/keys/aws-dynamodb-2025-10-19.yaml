# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [latency, bandwidth]
    whyRight: >-
      An Enactor, which applies DNS plans, acted on an old check as if no time had passed. Later, EC2 had more leases to
      re-establish than it could handle.
    defensible:
      administrator: >-
        Three independent Enactors changed the same DNS records, and one deleted the plan that another had just applied.
    tempting:
      reliable: The network delivered the updates. One was applied so late that it overwrote a newer plan.
      topology: >-
        The design expected the layout to change: it kept making new DNS plans as load balancers came and went.
      no-fallacy: >-
        One fits plainly: an Enactor checked its plan once, then acted as if no time had passed.
    answer: |-
      “Latency is zero”: an Enactor, which applies plans for DNS records, checked once at the start that its plan was
      newer, as if no time passed before it wrote. “Bandwidth is infinite” is equally valid for what followed: EC2 had so many leases on
      its servers to re-establish that the attempts timed out.
    lookFor:
      - Ties the chosen fallacy to the race between the Enactors, or to the overload that followed.
      - Quotes the line on the delayed Enactor’s older plan, or another that shows it.
    quote:
      text: was stale by this time due to the unusually high delays in Enactor processing
      tag: A

  failure-model:
    right: [clean-stop]
    whyRight: >-
      The design expected an Enactor, which applies DNS plans, to be quick or dead. One stayed alive but very slow, and
      applied an old plan.
    defensible:
      separate-copies: >-
        All three Enactors shared the flaw, and none could apply an update once the active plan was deleted.
      good-data: An outdated plan was accepted over a newer one, and AWS promised protection against incorrect plans.
    tempting:
      bounded-load: A race between two Enactors started the outage. The overload in EC2 came later, after 2:25 AM.
      silent-is-dead: Nothing declared the slow Enactor dead or replaced it. All three were meant to run at once.
      safe-operators: An automatic clean-up deleted the plan. Operators stepped in only to repair the damage.
    answer: |-
      Assumed: an Enactor is quick, or dead. Violated: one was alive and unusually slow, a timing fault. There were three,
      in different zones, so there was redundancy, but each had the same flaw.
    lookFor:
      - >-
        Assumed: an Enactor is quick or dead, fails alone, or applies only up-to-date plans.
      - >-
        Violated: a slow Enactor applied an old plan, and redundancy did not help.

  time:
    right: [order, delay]
    whyRight: An Enactor was delayed between its check and its write, so an older DNS plan landed after a newer one.
    defensible:
      expiry: EC2’s leases on its servers ran out while DynamoDB was unreachable, which blocked new launches for hours.
    tempting:
      clock: The report blames no clock. The plan counted as old because many newer generations had followed it.
      long-recovery: >-
        Recovery did take hours, but timing was also the cause: a delayed update overwrote a newer one.
    answer: |-
      No clock was at fault, but delay and order were. A check was stale by the time it was used, because the delay
      between check and write has no bound. An older plan therefore landed after a newer one, just before the clean-up. Leases lapsed on
      time, as they should.
    lookFor:
      - >-
        Clocks: no.
      - Explains the stale check and the race that it allowed, or how expired leases drew the outage out.
    quote:
      text: >-
        the first Enactor (which had been unusually delayed) applied its much older plan to the regional DDB endpoint,
        overwriting the newer plan
      tag: A

  detector:
    right: [aggressive]
    whyRight: >-
      During the recovery, the load balancers’ health checks failed on healthy nodes and took working capacity out of
      service.
    defensible:
      unhelpful: >-
        The new instances’ network really was not ready, but acting on the failed checks took healthy capacity out of
        service.
      late: Load balancer errors began at 5:30 AM, and monitoring detected the failing health checks only at 6:52 AM.
    tempting:
      blameless: >-
        No detector caused the DNS fault, but health checks drew the outage out by removing healthy load balancer nodes.
      blinded: Some internal tools needed repair, but the report does not say that the responders lost their monitoring.
    answer: |-
      Yes, in recovery: the load balancers’ health checking brought new instances into service before their network was
      ready. Checks then failed and passed by turns, even on healthy nodes, and took working capacity out. That is too aggressive;
      engineers switched automatic failover off at 9:36 AM.
    lookFor:
      - Names a detector, such as the load balancers’ health checks or the monitoring that watched them.
      - Says how it removed healthy capacity, or how late it noticed the trouble.
    quote:
      text: health checks would fail even though the underlying NLB node and backend targets were healthy
      tag: A

  consensus:
    right: [no-consensus, two-leaders]
    whyRight: >-
      The report mentions no election, and no standby took over. Yet two Enactors changed the same record, and no
      fencing stopped the one with the older plan.
    tempting:
      agreed: >-
        The Enactors never agreed on a plan. Each worked independently, and a transaction only kept each single update
        consistent.
      by-hand: Operators repaired the DNS records by hand, but did not fail DynamoDB over to another site or server.
    answer: |-
      No election is reported, and no standby took over. The Enactors ran independently by design, so two changed the same
      record, and nothing stopped the one with the older plan. What is missing is fencing: plans come in generations, but nothing
      compared them at the moment of writing. A newer plan was overwritten by an older one, which the clean-up then deleted as old.
    lookFor:
      - >-
        No election is reported: the Enactors acted independently.
      - >-
        Fencing is missing: nothing refused the older plan at the write.

  prevention:
    right: [leader-election, timing-models, overload, failure-detectors]
    whyRight: >-
      Nothing refused a slow Enactor’s older plan (timing models, fencing). Afterwards, too many leases were
      re-established at once (overload), and health checks removed working capacity (failure detectors).
    defensible:
      blast-radius: >-
        Deleting one plan removed every address for the regional endpoint; keeping the last good plan would have
        prevented that.
      happens-before: A counter that orders the plans, compared at every write, would have stopped the older plan.
      consensus: >-
        If the Enactors had had to agree on the active plan, one would not have deleted what another had just applied.
      failure-models: Testing with a slow Enactor, as well as a dead one, would have exposed the race.
      fallacies: A review for “latency is zero” would have questioned the gap between the check and the write.
      replication: >-
        A consistency rule that an older version never replaces a newer one would have protected the DNS record.
    tempting:
      vector-clocks: >-
        The plans came from one Planner in one sequence. A single counter, compared at the write, is enough.
      physical-clocks: >-
        The report blames no clock, and better clocks would not have kept the one-time check from going stale.
      idempotency: >-
        The Enactor did retry, but no update took effect twice. The harm came from one update that landed late.
    answer: |-
      Compare the plan’s generation in the same step that applies it, and never delete the plan that is in force (leader
      election: fencing). Limit how many leases are re-established at once (overload). Limit how much capacity failed health checks may
      remove (failure detectors). Assume slowness, not only death (timing models).
    lookFor:
      - Cites two concepts, each with a runbook action.
      - At least one action protects the active plan, eases the overload, or restrains the health checks.

traps:
  - >-
    “DNS was the cause”: it served what it had been given.
  - >-
    “DynamoDB was down for 14 hours”: under three; the rest is what followed.
  - >-
    “A bug in Route 53”: the system in front of it applied plans in the wrong order.
  - >-
    “Instances died”: running instances kept running.
