# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [no-fallacy, homogeneous]
    whyRight: >-
      Two database bugs and a change of configuration caused the outage, which no fallacy covers well. A network that is
      the same everywhere comes closest, because versions and configurations proved incompatible.
    defensible:
      reliable: The API relied on one shard to answer, and failed widely when its calls timed out.
    tempting:
      topology: >-
        The design expected primaries to change, and had a failover system for that. A bug in that system stopped the
        election.
      latency: Requests failed because the database had no primary, not because the network was slow.
    answer: |-
      None fits cleanly. The closest is “the network is the same everywhere”: versions and configurations that had been changed at different
      times turned out to be incompatible.
    lookFor:
      - Names a close fallacy, such as the network is the same everywhere, or argues that none fits.
      - Quotes a line that shows it.
    quote:
      text: two different database bugs and a configuration change interacted in an unforeseen way
      tag: P

  failure-model:
    right: [clean-stop]
    whyRight: Two nodes had stalled four days earlier, but still answered their health checks.
    defensible:
      separate-copies: >-
        Two nodes were stalled at once, and reportedly the rollback later starved several shards of CPU in the same way.
    tempting:
      silent-is-dead: >-
        It was the other way round: two nodes that had stopped working were taken for healthy.
      bounded-load: A failed primary and a bug started the outage. The API ran short of resources only as a result.
      safe-operators: >-
        No command removed too much. Reportedly the rollback was deliberate, and it clashed with a newer setting.
    answer: |-
      In effect crash-stop: a node works, or it is dead and answers no checks. Two nodes did neither. Four days before, they had
      stalled, but kept answering checks as healthy. That is a gray failure, and it left the cluster weaker than anyone knew when the primary
      failed.
    lookFor:
      - >-
        Assumed: nodes work or are visibly dead, or they fail one at a time.
      - >-
        Violated: two nodes stalled for four days and still passed their checks (gray), or several shards failed
        together.

  time:
    right: [no-time]
    whyRight: The faults lay hidden for days or months, but no clock, expiry or race did any harm.
    defensible:
      long-recovery: >-
        Time caused neither outage, but reportedly it took over an hour to correct the configuration and restart in the
        second.
    tempting:
      delay: >-
        The part of the analysis that we read mentions replication lag only because two nodes stopped reporting it. It
        blames the failed election on a bug.
      order: The upgrade, the stalls and the failure came days or months apart. They combined, but they did not race.
    answer: >-
      Not involved. The four days and the three months show how long faults lay hidden; no clock and no order of events
      did harm.
    lookFor:
      - Says that time was not a cause, and doesn’t mistake a long-hidden fault for a clock problem.

  detector:
    right: [unnoticed]
    whyRight: Two stalled nodes counted as healthy for four days, because the checks asked only whether they answered.
    defensible:
      unhelpful: >-
        Reportedly the second outage’s alerts were true but resembled the first’s, so the team began with the wrong
        remedy.
    tempting:
      blameless: >-
        The alert came a minute after the primary failed, but the health checks had been passing two stalled nodes for
        four days.
      late: >-
        The team was alerted a minute after the primary failed. The stalled nodes were missed for days, not minutes or
        hours.
      blinded: >-
        Two nodes stopped sending one kind of metric, but the monitoring still worked and raised the alert at 16:36.
    answer: |-
      Yes: too slow, by days. The stalled nodes counted as healthy for four days. The loss of the primary itself was
      caught within a minute. The checks asked whether a node answers, not whether it still replicates.
    lookFor:
      - Judges a detector by the evidence, such as four days of false “healthy”.
      - The loss of the primary was caught quickly, within a minute.
    quote:
      text: >-
        These nodes stopped emitting metrics reporting their replication lag but continued to respond as healthy to
        active checks.
      tag: P

  consensus:
    right: [no-leader]
    whyRight: >-
      After the primary failed, a fault in the database kept the cluster from electing another until all its nodes had
      restarted.
    tempting:
      no-majority: >-
        Two nodes had stalled, but the analysis blames a bug in the failover system. The cluster was not meant to stop.
      by-hand: People restarted the nodes, but an election then chose the primary.
    answer: |-
      Yes, and not as designed: after the primary failed at 16:35, a fault in the database kept the cluster from electing another
      until all nodes had been restarted at 17:00. The shard had no primary in between.
    lookFor:
      - >-
        A leader election was needed and could not succeed: a fault in the database.
      - It succeeded after all nodes had been restarted.
    quote:
      text: We determined the cluster was unable to elect a primary.
      tag: P

  prevention:
    right: [failure-detectors, failure-models, leader-election, blast-radius]
    whyRight: >-
      Stalled nodes passed their checks (failure models, failure detectors), and the cluster could not elect a primary
      (leader election). Reportedly, one shard then used up the whole API’s resources (blast radius).
    defensible:
      consensus: Testing the election protocol with stalled members could have revealed the bug.
      overload: Reportedly requests that waited for one shard used up the API’s resources.
      replication: >-
        Two nodes had reported no replication lag for four days, so a check on each copy’s progress would have found
        them.
      quorums: Two stalled nodes still counted as healthy members when the cluster needed an election.
    tempting:
      partitions: The analysis blames no split in the network. The stalled nodes could still be reached.
      idempotency: Safe retries matter for payments, but they would not have given the database a primary.
    answer: |-
      Alert on replication metrics that stop arriving (failure detectors). Count stalled nodes as failed (failure models). Test
      elections with some members unhealthy (consensus, leader election). Break the circuit to a shard that does not answer, so that it cannot
      starve the rest (overload, blast radius). Test a rollback to an older version against today’s configuration (blast radius).
    lookFor:
      - Cites two concepts, each with a runbook action that would have changed this outage.
      - An action deals with the stalled nodes, the failed election, the spread to the API or the rollback.

traps:
  - >-
    Naming etcd or Raft: the part of the analysis we read mentions neither.
  - >-
    “Going back to an old version is always safe”: it met a newer configuration and caused the second outage.
  - >-
    “The same bug struck twice”: the second outage had a different cause.
