# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [administrator, homogeneous]
    whyRight: Other people run the root zone, and they added a type of record that Cloudflare’s parser did not know.
    defensible:
      no-fallacy: The network delivered the zone as usual, and the fault lay in a parser.
    tempting:
      reliable: >-
        The root servers stayed reachable, and each new zone was delivered as usual. The resolver could not parse it.
      topology: >-
        The report warns against assuming that nothing changes, but it means data formats. No server or route moved.
    answer: |-
      “There is one administrator”: the root zone’s operators added a record type, as announced, and the
      resolver was not ready for it. Or “the network is the same everywhere”: the zone travelled in a text form, and a
      parser that meets an unknown type there gives up.
    lookFor:
      - Ties a fallacy to the new record type, or argues that none fits.
      - Quotes a line that shows the named fallacy.
    quote:
      text: >-
        On 21 September, as part of a known and planned change in root zone management, a new resource record type was
        included
      tag: A

  failure-model:
    right: [clean-stop, separate-copies]
    whyRight: >-
      The program could not load new zones, but served its old copy for 13 days instead of stopping. Every server had
      the same parser.
    defensible:
      good-data: Resolvers trusted the zone that static_zone supplied, long after it had gone stale.
    tempting:
      clean-restart: >-
        Restarting avoided the fault. A restarted server had no old copy, so it asked the root servers directly.
      separate-sites: >-
        No shared building or link failed. Each site received the new zone, and each hit the same parser error.
    answer: |-
      Assumed: the source of the zone may be unreachable, so keep a copy. What happened: the source could be
      reached but its zone could not be used, because a zone loads whole or not at all. Instead of stopping, the program
      half worked for 13 days, serving its copy of 21 September. Every server had the same parser, so all those that kept
      the copy failed together.
    lookFor:
      - >-
        Assumed: the source may be unreachable, and a copy helps.
      - >-
        Violated: reachable, but unusable; silent and correlated for 13 days.
    quote:
      text: others continued to rely on the known working version of the root zone still available in their memory cache
      tag: A

  time:
    right: [expiry]
    whyRight: The signatures in the old copy of the root zone ran out on 4 October at 07:00. Every clock was right.
    tempting:
      clock: The report blames no clock. The signatures really had expired, because the copy was 13 days old.
      delay: New versions of the zone arrived as usual. The resolver could not parse them, so it kept the old one.
    answer: |-
      Yes, it is the cause. The signatures in the copy of 21 September had an absolute expiry date, 4 October 07:00, and there was no
      safety margin. Every clock was right: the copy was old.
    lookFor:
      - >-
        Time is the cause: data in a cache with an absolute expiry, and no margin.
      - No clock was wrong.
    quote:
      text: >-
        On 4 October 2023 at 07:00 UTC, the DNSSEC signatures in the version of the root zone from 21 September expired.
      tag: A

  detector:
    right: [unnoticed]
    whyRight: New zones had failed to load for 13 days, and no alert watched the age of the copy.
    defensible:
      late: Errors began at 07:00, but the first reports came from outside at 07:57.
      unhelpful: >-
        The signature check correctly rejected the expired copy, but that only turned valid queries into errors.
    tempting:
      blinded: The outage took down no monitoring. An alert for a stale zone had never existed.
      blameless: The report says that better monitoring of the stale zone would have prevented all the harm.
    answer: |-
      Too slow, by 13 days: new zones had failed to load since 21 September, and no alert watched the age of
      the copy. After the expiry, the first warning in the report’s timeline came from outside, 57 minutes later.
    lookFor:
      - No alert warned that the copy was stale, or the signature check was right but only produced errors.
      - Gives a figure, such as 13 days unnoticed, or 57 minutes until the first outside reports.
    quote:
      text: It should not have been the case that serving a stale root zone file went unnoticed for as long as it did.
      tag: A

  consensus:
    right: [no-consensus]
    whyRight: Each server decided alone whether to keep using its copy of the zone, so there was nothing to agree on.
    defensible:
      by-hand: At 10:30 engineers switched off the local copy, so resolvers asked the root servers instead.
    tempting:
      agreed: Many servers gave the same error, but they took no vote. Each checked its own copy.
    answer: >-
      Not involved. Every server decided alone whether to ask the root servers or to keep using its copy; nothing had to
      be agreed on.
    lookFor:
      - Says that neither consensus nor election was involved.

  prevention:
    right: [physical-clocks, failure-detectors, replication, failure-models]
    whyRight: >-
      The design did not expect a source that answers uselessly (failure models). Its copy went stale (replication)
      without an alert (failure detectors), until the signatures expired (physical clocks).
    defensible:
      blast-radius: A limit on using the last good copy, or a tested off switch, would have contained the fault.
      fallacies: >-
        Others run the root zone, so testing their announced changes against the live parser would have caught the fault.
    tempting:
      consensus: The servers had nothing to agree on. None of them could parse the new zone.
      partitions: No server was cut off. The new zone was delivered as usual.
      overload: The largest sites suffered most because many of their servers had not restarted, not because of load.
    answer: |-
      Refuse to serve a copy near its expiry, and fall back early (physical clocks). Alert on its age
      (failure detectors); the report promises such an alert. Treat a copy as a replica that may be stale (replication).
      Accept unknown record types, and count a useless answer as a failure of the source (failure models).
    lookFor:
      - Cites two concepts, each with a runbook action.
      - One of them covers the age or expiry of the copy, or a zone that fails to load.

traps:
  - >-
    “All of 1.1.1.1 failed”: errors rose by 12 percentage points.
  - >-
    “An attack”: the report rules it out.
  - >-
    “Switch DNSSEC off”: it did its job, which is to refuse expired signatures.
  - Confusing it with 30 October of the same year.
