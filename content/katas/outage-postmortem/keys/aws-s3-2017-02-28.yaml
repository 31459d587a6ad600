# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [no-fallacy, topology]
    whyRight: >-
      The cause was a mistyped command, which no fallacy covers well. Topology comes closest, because the command took
      away much of two subsystems at once.
    defensible:
      reliable: Other services, and even the status console, took for granted that their calls to S3 would be answered.
    tempting:
      administrator: >-
        One authorised team member followed an established playbook. The report describes no clash between different
        people’s changes or rules.
    answer: |-
      None fits cleanly. The closest is “topology doesn’t change”: a large part of two subsystems was taken out at once, by a tool that
      did not ask how much of them would be left.
    lookFor:
      - Names a close fallacy, such as topology doesn’t change, or argues that none fits.
      - Quotes a line that shows it.
    quote:
      text: a larger set of servers was removed than intended
      tag: A

  failure-model:
    right: [safe-operators]
    whyRight: >-
      S3 could survive losing some servers, but its tool let one mistyped command remove more than two subsystems could
      spare.
    tempting:
      separate-copies: The servers hit no shared bug or limit. One mistyped command removed them.
      clean-restart: >-
        The restart was slow, partly because it checked the saved metadata. The report does not say that any of it was
        wrong.
      bounded-load: The report describes no surge of work. The outage began when a command removed capacity.
    answer: |-
      The design assumed that some capacity, even a good deal, may be lost at any time, but it trusted operators not to
      remove too much. One mistyped command removed more than two subsystems could spare, all at once. It forced full restarts of the
      index of all objects, and then of the part that places new ones. AWS had not done that in its larger regions for many years.
    lookFor:
      - >-
        Assumed: the loss of a bounded share of servers.
      - >-
        Violated: one command removed more than that share at once.
      - A full restart was needed, the first in a large region for many years.
    quote:
      text: the tool used allowed too much capacity to be removed too quickly
      tag: A

  time:
    right: [long-recovery]
    whyRight: >-
      No clock or race caused the outage, but two subsystems had to restart and check their metadata, which took over
      four hours.
    defensible:
      no-time: No clock, expiry or order of events caused the outage, although the restarts took hours.
    tempting:
      order: >-
        The index had to restart before the placement subsystem, but that is a dependency. No changes raced, and no
        histories diverged.
    answer: |-
      Time played no part in the cause, but the restarts took over four hours. They were slow because there was much to
      check and load, not because a clock or an order was wrong.
    lookFor:
      - Says that time was not a cause, with a reason.
      - The restarts took hours, longer than expected.
    quote:
      text: >-
        the process of restarting these services and running the necessary safety checks to validate the integrity of
        the metadata took longer than expected
      tag: A

  detector:
    right: [blameless]
    whyRight: A command caused the outage, and slow restarts drew it out. The report blames no alarm or health check.
    defensible:
      blinded: >-
        The outage took down the console that reports each service’s health, although the team knew of the fault at once.
    tempting:
      late: The report mentions no late alarm. The two-hour delay was in updating the status page for customers.
    answer: |-
      Not as a cause. The reporting is worth a mention: the status console depended on S3, so until 11:37 AM AWS could post a
      banner but could not update the status of individual services.
    lookFor:
      - No detector caused or prolonged it.
      - Status reporting failed along with what it reported on.

  consensus:
    right: [no-consensus]
    whyRight: S3 came back when the same two subsystems had restarted. The report mentions no vote, leader or standby.
    tempting:
      no-majority: >-
        Too few servers were left, but the report speaks only of capacity. It mentions no vote or lost majority.
      by-hand: Nobody failed over to another site or server. S3 came back when the same two subsystems had restarted.
    answer: |-
      None is reported. Nothing in the summary says that a majority was lost or a leader elected; whole subsystems were
      restarted and checked.
    lookFor:
      - Says that neither consensus nor election is reported, and claims no lost majority.

  prevention:
    right: [blast-radius, failure-models, overload]
    whyRight: >-
      Nothing limited how much one command could remove (blast radius, failure models), and requests piled up during the
      long restart (overload).
    defensible:
      quorums: >-
        No quorum is reported, but AWS’s fix is a rule on membership: never remove servers below a subsystem’s minimum.
      fallacies: Planning for a sudden change of topology would have meant checking what each removal leaves behind.
    tempting:
      partitions: >-
        The report’s “partitions” are cells: small, independent parts that limit the blast radius. The network did not
        split.
      failure-detectors: >-
        The report describes no delay in noticing the fault. An earlier alarm would not have shortened the restarts.
    answer: |-
      Remove capacity slowly, and never go below a minimum (blast radius). Divide the index into smaller, independent parts, or cells, that restart one
      by one, and run the status console from several regions (blast radius). Rehearse the restart; allow for the backlog of waiting requests
      (overload). Write down how much may be lost at once (failure models).
    lookFor:
      - Cites two concepts, each with a runbook action.
      - At least one action limits what one command may remove, or shortens the recovery, as cells do.

traps:
  - >-
    “The typo is the root cause”: the tool let a typo take away more than the system could tolerate.
  - >-
    “Data was lost”: no object is reported lost.
