# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [reliable]
    whyRight: The design counted on the backbone, and on a way in to repair it. Both went down together.
    defensible:
      topology: One command changed the whole layout by taking every backbone link down at once.
      administrator: >-
        Many engineers work on the backbone, and the tool that should have checked their commands had a bug.
    tempting:
      secure: >-
        There was no attack: the command was part of routine maintenance. Tight security slowed the repair, but the
        author defends it.
      bandwidth: The command was meant to assess capacity, but no link was overloaded. The links were disconnected.
      no-fallacy: >-
        One fits plainly: the services, DNS and the repair tools all relied on the backbone being there.
    answer: |-
      “The network is reliable”: the backbone was assumed to be available, and so was a way in to repair it. Normal access and
      emergency access were both down.
    lookFor:
      - Ties the chosen fallacy to the loss of the backbone, or to the command that caused it.
      - Quotes a line that shows it.
    quote:
      text: Our primary and out-of-band network access was down
      tag: A

  failure-model:
    right: [separate-sites, safe-operators]
    whyRight: One command got past the audit tool, and cut every site off from the backbone at once.
    defensible:
      separate-copies: Every DNS site followed the same rule, which was unsafe if all applied it at once.
    tempting:
      silent-is-dead: >-
        The DNS sites did not conclude that the data centres had crashed. They concluded, correctly, that their
        connection was broken.
      bounded-load: >-
        A maintenance command started the outage. A surge of load was only a risk during recovery, and the team managed
        it.
    answer: |-
      Assumed: one site at a time loses the backbone, and no operator’s mistake gets past the audit tool. What happened:
      all sites lost it at once, through one command that the tool should have refused. Drills had covered the loss of a region, but
      never the whole backbone.
    lookFor:
      - >-
        Assumed: one site or region at a time is cut off, or harmful commands are stopped.
      - >-
        Violated: all at once, by one command.
    quote:
      text: >-
        unintentionally took down all the connections in our backbone network, effectively disconnecting Facebook data
        centers globally
      tag: A

  time:
    right: [long-recovery]
    whyRight: >-
      A command caused the outage, not a clock or a race. The repair was slow, because engineers had to get into secure
      data centres.
    defensible:
      no-time: >-
        No clock, expiry or order of events caused the outage, and the report does not say how long the recovery took.
    tempting:
      delay: Messages were not late. With the backbone down, they could not arrive at all.
      expiry: The report mentions nothing that expired. The DNS servers withdrew their own routes.
    answer: |-
      Time played no part in the cause, but restoring the backbone was slow, because engineers had to get into secure data
      centres. That is a duration, for which the report gives no figure. Neither a clock nor an order of events caused it.
    lookFor:
      - Says that time was not a cause, with a reason.

  detector:
    right: [unhelpful]
    whyRight: >-
      Each edge site rightly saw that it could not reach the data centres, and withdrew its routes. Together they cut
      off DNS servers that still worked.
    defensible:
      aggressive: The check took working DNS servers off the internet, and nothing limited how many could withdraw.
      blinded: The loss of DNS broke many of the tools that engineers use to investigate outages.
    tempting:
      blameless: >-
        A command started the outage, but the DNS sites’ health check made it worse by withdrawing their routes.
      late: The DNS sites reacted very fast. It was the repair that took time.
    answer: |-
      Yes, correct but unhelpful. A small edge site that cannot reach the data centres takes that as a sign that its own link is bad,
      and withdraws its routes. Each judged correctly and acted alone; together they took the names off the internet while the DNS servers
      were running. What was missing was a limit on how many may withdraw.
    lookFor:
      - >-
        Names a detector: the edge sites’ own check, which withdrew their routes, or the engineers’ tools for
        investigating.
      - >-
        Explains the harm: working DNS servers all became unreachable, or engineers could not see what was wrong.
    quote:
      text: our DNS servers became unreachable even though they were still operational
      tag: A

  consensus:
    right: [no-consensus]
    whyRight: Each edge site withdrew its routes without asking any other. The report mentions no vote or election.
    tempting:
      agreed: The DNS sites all did the same thing, but each decided alone. The report mentions no vote.
      by-hand: Engineers went on site to bring the same backbone back. They did not fail over to another site or server.
    answer: |-
      None is reported. Each edge site decided on its own to withdraw its routes, without asking any other, which is part of the
      trouble.
    lookFor:
      - Says that neither consensus nor election is reported.

  prevention:
    right: [blast-radius, failure-detectors, failure-models]
    whyRight: >-
      One command took down the whole backbone (blast radius), which no drill had covered (failure models). Nothing
      limited how many edge sites could withdraw their routes (failure detectors).
    defensible:
      partitions: >-
        DNS sites that kept answering while cut off from the data centres would have avoided the total loss of DNS.
      fallacies: Assuming that the network can fail calls for emergency access that does not depend on it.
      overload: A sudden return of traffic could have caused new crashes, so the team had to raise the load carefully.
      quorums: Requiring a minimum number of DNS sites to stay in service would have kept them from all withdrawing.
    tempting:
      replication: >-
        There were already many DNS sites, and the report mentions no lost or stale data. More copies would have
        withdrawn too.
      leader-election: The report mentions no leader, and a new one could not have reached the data centres either.
    answer: |-
      Limit what one command may take down, and how many sites may withdraw at once (blast radius, failure detectors).
      Keep a way in that needs neither the backbone nor DNS (blast radius). Rehearse the loss of everything, not of one region,
      including the gradual return of load (failure models).
    lookFor:
      - Cites two concepts, each with a runbook action.
      - One of them covers emergency access, or limiting what can fail together.

traps:
  - >-
    “BGP was the cause”, or “DNS was”: both are consequences.
  - >-
    “The DNS servers crashed”: they were running but unreachable.
  - >-
    Quoting a number of hours: the text gives none.
