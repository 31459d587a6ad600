# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [no-fallacy, bandwidth]
    whyRight: >-
      A policy with blank fields caused the outage, which no fallacy covers. Bandwidth explains its length, because
      tasks that restarted together overran their database.
    tempting:
      reliable: >-
        The network did its job: it delivered the bad policy to every region within seconds.
      latency: Nothing arrived late. The policy spread so fast that nobody had time to catch it.
      secure: The blank fields were unintended, and the report describes no attack.
    answer: |-
      None fits the cause cleanly. The closest, for its duration, is “bandwidth is infinite”: tasks that restarted together overran
      the database table beneath them.
    lookFor:
      - Names the closest, bandwidth is infinite, or argues that none fits.
      - Quotes a line that shows it.
    quote:
      text: it created a herd effect on the underlying infrastructure it depends on
      tag: A

  failure-model:
    right: [good-data, separate-copies]
    whyRight: >-
      A policy with blank fields was trusted. It reached every region within seconds, and crashed the same code in each.
    defensible:
      separate-sites: Each region had its own deployment, but all relied on one global feed of policy data.
    tempting:
      bounded-load: >-
        A policy with blank fields started the outage. The overload came later, when tasks restarted together.
      safe-operators: No command removed anything. A policy update added blank fields, which the code could not handle.
      clean-restart: The crashes did not damage saved state. The policy was already bad, and each restart read it again.
    answer: |-
      Assumed: policy data is valid, and a bad release shows itself in the first region that gets it. Violated: the code
      travelled region by region, but its faulty path needed a certain policy to run. That policy, with blank fields, was everywhere
      within seconds, and every region crashed in the same loop. A correlated crash.
    lookFor:
      - >-
        Assumed: policy data is valid, or a fault shows itself in one region first.
      - >-
        Violated: the data that triggered it was everywhere at once (correlated crash).
    quote:
      text: this metadata was replicated globally within seconds. This policy data contained unintended blank fields.
      tag: A

  time:
    right: [long-recovery]
    whyRight: >-
      Bad data caused the outage, not a clock or a race. Restarts then overloaded a database, and us-central1 needed
      about two hours and 40 minutes.
    defensible:
      no-time: No clock, expiry or order of events caused the outage, although the largest region’s recovery took hours.
    tempting:
      order: >-
        The code arrived two weeks before the policy, but nothing raced. Every region received the same data and crashed
        in the same way.
      delay: No message was late. The policy reached every region within seconds, as designed.
    answer: |-
      Time played no part in the cause. The fault lay hidden for two weeks, but that is not a matter of clocks or order.
      Restarts did draw the outage out: they overloaded a database, and us-central1 took about two hours and 40 minutes to recover.
    lookFor:
      - Says that time was not a cause, with a reason.
      - Restarts drew out the recovery in the larger regions.

  detector:
    right: [blameless]
    whyRight: Engineers were at work within two minutes, and knew the cause within ten. Only the recovery was slow.
    defensible:
      blinded: >-
        The outage took down the status service and customers’ monitoring, although Google’s engineers saw it within two
        minutes.
    tempting:
      unnoticed: >-
        The bug lay hidden for two weeks, but nothing was failing: the faulty code had not yet run.
      late: The first public notice took about an hour, but engineers were already responding within two minutes.
    answer: |-
      Not at fault: people were on it in two minutes, knew the cause in ten and had a kill switch ready at about 25. Detection is not
      recovery, which is the lesson.
    lookFor:
      - >-
        Detection was fast: two minutes to triage, ten to the cause.
      - Detection is not recovery.
    quote:
      text: Within 2 minutes, our Site Reliability Engineering team was triaging the incident.
      tag: A

  consensus:
    right: [no-consensus]
    whyRight: >-
      The database copied a bad policy to every region, which is replication. The report mentions no vote or election.
    defensible:
      by-hand: In us-central1, engineers moved traffic from the overloaded database to multi-regional ones.
      agreed: >-
        The report mentions no vote, but Spanner uses consensus to copy data, and it stored the bad policy as designed.
    tempting:
      no-majority: >-
        The report mentions no lost majority. Service Control crashed on bad data, and the database was overloaded only
        later.
    answer: |-
      None is reported. The database copied a bad value faithfully to every region: that is replication at work, and no vote was
      taken on what it means.
    lookFor:
      - Claims no failed vote or election, and does not blame the database for copying the policy.

  prevention:
    right: [blast-radius, replication, overload, failure-models]
    whyRight: >-
      Bad data (failure models) was copied to every region within seconds (replication, blast radius). Tasks then
      restarted together and overran their database (overload).
    defensible:
      failure-detectors: A health check between the stages of a data rollout would have stopped the policy.
      fallacies: Allowing for the database’s limited capacity would have kept restarting tasks from overwhelming it.
    tempting:
      consensus: Every region already had the same policy. Agreeing on a value does not make it valid.
      partitions: No region was cut off. The bad policy reached them all.
    answer: |-
      Roll data out region by region, like code (blast radius, replication: it spreads mistakes as faithfully as the rest). Give new
      code paths error handling and a flag (blast radius). Restart with randomised exponential backoff (overload). Count a poisoned input
      among the faults (failure models).
    lookFor:
      - Cites two concepts, each with a runbook action.
      - One of them covers staged rollouts, surviving bad data, or randomised backoff.

traps:
  - >-
    “No staged rollout”: the code was staged, the data was not.
  - >-
    “A null pointer is the root cause”: it needed a policy with blank fields, everywhere at once.
  - >-
    “Spanner caused it”: it copied the policy as designed, and was overloaded only later, by restarting tasks.
  - >-
    “Fixed in ten minutes”: known in ten, over after hours.
