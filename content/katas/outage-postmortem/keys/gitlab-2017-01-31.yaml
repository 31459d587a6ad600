# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [no-fallacy, homogeneous]
    whyRight: >-
      An operator deleted the data, which no fallacy covers. A network that is the same everywhere comes closest,
      because the backup used a different version of PostgreSQL from the database.
    defensible:
      reliable: The only warning of failed backups went by email, and the receiving server rejected it.
      bandwidth: Copying the data back from slow disks in another region took about 18 hours.
      transport: GitLab had saved money with slow disks, so moving the data back cost about 18 hours.
      latency: The standby lagged so far behind that the main server had already discarded the changes it needed.
      administrator: >-
        Nobody owned the testing of backups, and the mail server enforced a rule that the backup job was not set up for.
    tempting:
      secure: >-
        Spam and a false abuse report raised the load, but nobody broke in. An engineer deleted the data by accident.
      topology: Both servers kept their places and roles. The engineer mistook one for the other.
    answer: |-
      None fits cleanly; what counts is the argument. The closest is “the network is the same everywhere”: the backup ran
      on an application server, which used a different version of PostgreSQL from the database server. Others explain a part, such as
      the warning emails that never arrived, or the restore that crawled over slow disks.
    lookFor:
      - Ties the chosen fallacy to a fact in the report, or says why the closest one does not fit.
      - Quotes a line that shows it.
    quote:
      text: using pg_dump 9.2, while our database is running PostgreSQL 9.6
      tag: A

  failure-model:
    right: [safe-operators]
    whyRight: >-
      The design expected one server to crash. Instead, an operator deleted the main server’s data while the standby was
      empty.
    defensible:
      bounded-load: A spike in load broke replication, and the attempt to repair it led to the deletion.
      silent-is-dead: >-
        An engineer took a silent copying tool to have failed, although it was only waiting for the main server.
    tempting:
      separate-copies: >-
        The two database servers hit no shared bug. Both were wiped by hand: the standby on purpose, the main server by
        mistake.
      clean-restart: No crash damaged the data. An engineer deleted about 300 GB of it.
    answer: |-
      Assumed: the crash of one server, with a hot standby beside it and several kinds of backup behind both. Violated twice: an
      operator’s mistake struck the main server while the standby was wiped, and the backups were absent without anyone knowing. The bucket
      was empty, disk snapshots had not been switched on for the database servers, and failure emails did not arrive.
    lookFor:
      - Says what was assumed, such as that one server crashes and the standby or a backup helps.
      - Links the violation to the operator’s error, made while the standby was gone.
      - Notes that the backups had silently failed.
    quote:
      text: Unfortunately this process was executed on the primary instead.
      tag: A

  time:
    right: [long-recovery]
    whyRight: >-
      A mistaken command deleted the data, not a clock or a race. Restoring it from slow disks took about 18 hours.
    defensible:
      no-time: No clock, expiry or order of events caused the outage, although the restore took hours.
      delay: The standby lagged further than the main server’s log allowed for, which broke replication.
    tempting:
      expiry: >-
        Old backups were removed after a while, as intended. The bucket was empty because a version mismatch stopped new
        ones from being made.
    answer: |-
      Not as a cause: a mistaken command deleted the data. Times appear as the age of the snapshot, about six hours, which
      says how much was lost, and as the 18 hours of a restore from slow disks.
    lookFor:
      - Blames no clock, and explains the 18-hour restore or the standby’s lag.
    quote:
      text: Copying the data from the staging to the production host took around 18 hours.
      tag: A

  detector:
    right: [unnoticed]
    whyRight: The daily backups kept failing, and nobody knew, because the warning emails were rejected.
    defensible:
      aggressive: >-
        An engineer gave up on a copying tool that was waiting normally, and deleted the data while preparing to try
        again.
    tempting:
      late: >-
        The engineer noticed the deletion while it was still running. No alarm about the daily backups ever arrived, and
        they had failed for so long that none was left.
      blinded: Only the public monitoring site was overloaded. The report says that internal monitoring was unaffected.
      blameless: The alarm for failed backups never reached anyone, so GitLab had to restore from a slow staging server.
    answer: |-
      Yes, and it was too slow by days or more: the daily backups kept failing, and nobody was told, because the warning
      emails were rejected. And a copying tool that normally waits silently was thought to have hung, which led to the wrong step.
    lookFor:
      - The alarm for failing backups was in effect absent, or a tool’s normal silence was mistaken for a failure.
      - >-
        Says what that led to: no backup to restore, or the mistaken deletion.
    quote:
      text: we were never aware of the backups failing, until it was too late
      tag: A

  consensus:
    right: [no-consensus]
    whyRight: Configuration fixed which server was the main one, and no other was elected or promoted.
    tempting:
      by-hand: >-
        Nobody could fail over, because the standby had already been wiped. Engineers rebuilt the database from a
        snapshot.
      two-leaders: There was only ever one main server. The engineer mistook it for the standby.
    answer: >-
      Not involved. No server was elected or promoted: there was one main server by configuration, and people acted on
      both by hand.
    lookFor:
      - Says that neither consensus nor election was involved, and blames no failover.

  prevention:
    right: [replication, failure-detectors, blast-radius, failure-models]
    whyRight: >-
      One slip on the wrong server deleted the data (blast radius, failure models). The standby was no backup
      (replication), and the real backups had failed unnoticed (failure detectors).
    defensible:
      overload: Limiting the spam and the background deletion job would have eased the load that broke replication.
      fallacies: >-
        Checking that servers run the same version, and that warning emails arrive, would have exposed the failing
        backups.
      timing-models: >-
        Archiving the log, to allow for any amount of lag, would have let the standby catch up without being wiped.
    tempting:
      leader-election: An election needs a server that can take over, and both had lost their data.
      consensus: The servers had nothing to agree on. A person deleted the files, and the backups were missing.
    answer: |-
      Restore backups regularly, and alarm when one is missing rather than when one complains (failure detectors, replication: a live
      copy is not a backup). Make it hard to mistake one server for another, and slow to delete (blast radius). Count operators and silent
      failures among what may go wrong (failure models).
    lookFor:
      - Cites two concepts, each with a runbook action.
      - At least one action ensures a usable backup or standby, or guards against deleting on the wrong server.

traps:
  - >-
    “Replication is backup”: a standby repeats a deletion, or is itself being rebuilt.
  - >-
    “Repositories were lost”: only database contents were.
  - >-
    “Nothing survived”: the snapshot of 17:20, made by hand for another purpose, did.
