# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [bandwidth, latency]
    whyRight: >-
      The devices between two networks could not carry a surge of connections, and the resulting delays set off still
      more attempts.
    defensible:
      reliable: >-
        Services relied on reaching the internal network, and many API Gateway servers had to be replaced after they
        lost contact with it.
      transport: >-
        Every connection cost the devices routing and address translation work, and a surge of connections overwhelmed
        them.
    tempting:
      topology: >-
        Scaling up a service was only the trigger. The links between the two networks stayed in place, and became
        congested.
      no-fallacy: >-
        One fits plainly: the devices between the two networks received more traffic than they could carry.
    answer: |-
      “Bandwidth is infinite”: a surge of connections was more than the devices between the two networks could carry. “Latency is
      zero” is equally valid, and explains why it lasted: delays became errors, and errors became still more attempts.
    lookFor:
      - Ties the chosen fallacy to the congestion between the two networks.
      - Quotes a line that shows the named fallacy.
    quote:
      text: a large surge of connection activity that overwhelmed the networking devices
      tag: A

  failure-model:
    right: [bounded-load]
    whyRight: >-
      The devices were redundant and had capacity to spare, but a surge of connections overloaded all of them alike.
    defensible:
      clean-stop: The congested devices kept passing traffic for almost seven hours, but with delays and errors.
      separate-copies: Many clients shared one hidden bug, which kept them from backing off.
    tempting:
      separate-sites: >-
        The devices were in separate places, and no shared building or cable failed. One surge of traffic overwhelmed
        them together.
      safe-operators: The trigger was an automated scaling activity. No operator removed anything by mistake.
    answer: |-
      The design assumed that load stays within capacity: there were several devices in separate places, with plenty of
      capacity, and clients were expected to back off when the other side is slow. Instead there was overload, which hits every
      redundant device alike, and a hidden bug kept clients from backing off as they should.
    lookFor:
      - >-
        Assumed: redundant devices have enough capacity, or fail one at a time; clients back off.
      - >-
        Violated: correlated overload, sustained by clients.
    quote:
      text: a latent issue prevented these clients from adequately backing off during this event
      tag: A

  time:
    right: [delay]
    whyRight: The congested devices delivered messages late, and clients took late for lost and tried again.
    tempting:
      long-recovery: >-
        Recovery did take hours, but time was also part of the cause: delays led to retries, which kept the devices
        congested.
      no-time: No clock was wrong, but delay counts as time too. Late messages led to errors and retries.
    answer: |-
      No clock was involved. Unbounded delay was: the congested devices delivered late, and a client that treats late as lost retries.
      That is a matter of timing models, not of clocks.
    lookFor:
      - >-
        Clocks: no.
      - >-
        Delay without a bound: yes, and late messages were treated as lost ones.
    quote:
      text: >-
        These delays increased latency and errors for services communicating between these networks, resulting in even
        more connection attempts and retries.
      tag: A

  detector:
    right: [blinded]
    whyRight: The operators’ real-time monitoring lay behind the congested devices, so they had to work from logs.
    defensible:
      aggressive: Clients gave up on services that were only slow to reach, and their retries added to the congestion.
      unhelpful: The logs rightly showed DNS errors, but fixing those took until 9:28 AM and did not end the congestion.
    tempting:
      late: >-
        The report describes no late alarm. Operators knew of the trouble, but lacked the monitoring data to find its
        source.
      blameless: The loss of monitoring is the first reason that the report gives for the slow repair.
    answer: |-
      Yes, and it was blinded. Real-time monitoring sat behind the congested devices and was impaired by the very fault it
      should have shown, so operators had to work from logs. At the same time every client with a timeout is a detector of its own;
      retrying whenever one fires amplified the load.
    lookFor:
      - >-
        Names a detector: the impaired monitoring, the logs that replaced it, or the clients’ timeouts.
      - Says how it slowed the repair or added to the load.
    quote:
      text: >-
        This congestion immediately impacted the availability of real-time monitoring data for our internal operations
        teams
      tag: A

  consensus:
    right: [no-consensus]
    whyRight: The fault was congestion between two networks, and the report mentions no leader and no vote.
    defensible:
      by-hand: No vote mattered, and operators moved DNS traffic off the congested paths by hand.
    tempting:
      no-majority: >-
        The report mentions no vote or majority. Services failed because the network between them was congested.
    answer: |-
      Not involved. The summary mentions no leader or agreement: the devices between two networks were congested, and
      clients kept retrying.
    lookFor:
      - Says that neither consensus nor election was involved.

  prevention:
    right: [overload, blast-radius, failure-detectors, timing-models]
    whyRight: >-
      Clients took late messages for lost ones (timing models) and did not back off (overload). Monitoring shared the
      congested network, so it failed too (failure detectors, blast radius).
    defensible:
      fallacies: >-
        Checking the devices’ capacity before scaling, and limiting the traffic that reaches them, would have protected
        them.
      failure-models: Planning for all the devices to be slow at once would have shown that redundancy was not enough.
      partitions: >-
        API Gateway servers broke when cut off from the internal network, and AWS promised to make them survive that.
    tempting:
      idempotency: The retries did harm by adding traffic. The report mentions no request that took effect twice.
      replication: The devices were already redundant, and the report blames no stale copy of data.
    answer: |-
      Back off with jitter and a budget, and test it at scale (overload). Keep monitoring and status reporting off the network that
      they watch (failure detectors, blast radius). Keep workloads running when their control plane fails, as virtual machines here did (blast
      radius). Expect late messages (timing models).
    lookFor:
      - Cites two concepts, each with a runbook action.
      - At least one action eases the congestion, or keeps monitoring or services working during it.

traps:
  - >-
    Calling this “the Kinesis one”: that was November 2020.
  - >-
    “DNS was the cause”: moving name service traffic was a first mitigation, not a cure.
  - >-
    “EC2 instances died”: they kept running; what failed was the means to manage them.
