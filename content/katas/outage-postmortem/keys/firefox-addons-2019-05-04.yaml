# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [no-fallacy]
    whyRight: The fallacies are about networks, but here a certificate reached its expiry date.
    defensible:
      reliable: Many browsers were offline, so they received the fix late.
      homogeneous: Versions, settings and platforms differed, so one fix could not reach everyone.
      administrator: >-
        Mozilla could not update every browser itself: users’ own settings decided whether the fix arrived.
      latency: Browsers checked for the fix only every six hours, so it took 6 to 12 hours to reach most users.
    tempting:
      secure: >-
        Nobody attacked, and nothing was revoked. Firefox checks signatures because it does not trust what it receives,
        and a certificate simply expired.
    answer: |-
      None fits the cause. For the length of the outage, “the network is reliable” fits, because many clients
      are offline and learn of a fix late, and so does “the network is the same everywhere”: versions, settings, proxies and
      platforms differed, and the fix did not reach all.
    lookFor:
      - Sees that the expiry itself fits no fallacy.
      - Names the closest fallacy, such as one that explains why the fix spread slowly, with a quoted line.
    quote:
      text: >-
        and of course many clients are offline, so it takes some time for the fix to propagate through the Firefox
        population
      tag: A

  failure-model:
    right: [separate-copies]
    whyRight: Nearly all add-ons depended on one certificate, so every copy of Firefox hit the same expiry date.
    tempting:
      good-data: >-
        Firefox did not trust a bad file. It rejected good add-ons, because their shared certificate had expired.
      safe-operators: People let the certificate expire, but nobody ran a command that removed anything.
      separate-sites: No server, building or link failed. Each browser checked the same certificate by itself.
    answer: |-
      Assumed: one bad add-on, or one bad signature, at a time. Violated: nearly all signatures depended on
      one intermediate certificate, so that one shared thing failed for all at one moment. Every copy of Firefox decided
      alone, and all hit the same expiry date.
    lookFor:
      - >-
        Assumed: add-ons, signatures or browsers fail one at a time.
      - >-
        Violated: one shared certificate, so a correlated failure.
    quote:
      text: nearly all add-ons share the same intermediate certificate
      tag: A

  time:
    right: [expiry]
    whyRight: A certificate that nearly all add-ons depended on passed its expiry date. The browsers’ clocks were right.
    tempting:
      clock: The browsers’ clocks were right. The certificate really had passed its expiry date.
      long-recovery: >-
        The repair did take hours, but time was also the cause: a certificate expired.
    answer: |-
      Yes, it is the cause: a certificate has an absolute expiry date, and it passed. The clients’ clocks were right. Each browser
      checks once a day, at a different time, which spread the onset over a day.
    lookFor:
      - >-
        Time is the cause: an absolute expiry, not a wrong clock.
      - The daily check at scattered times explains the gradual onset.
    quote:
      text: we let one of the certificates used to sign add-ons expire
      tag: A

  detector:
    right: [unhelpful]
    whyRight: >-
      Firefox rightly found that a certificate had expired, and therefore disabled add-ons that had nothing wrong with
      them.
    defensible:
      unnoticed: >-
        Nothing warned of the approaching failure, and the May post can be read as saying that nobody watched the date.
      late: >-
        The warning came too late: Mozilla learned of the problem only when add-ons began to fail.
      aggressive: Firefox disabled add-ons that still worked and had been validly signed.
    tempting:
      blameless: >-
        Firefox’s own signature check is a detector, and it disabled the add-ons. No test had warned that it would.
      blinded: Only add-ons stopped working. Mozilla reports no loss of its own monitoring.
    answer: |-
      The browser’s own check was correct but unhelpful: it detected an expired certificate, as it should,
      and disabled good add-ons. Beforehand nothing warned of the consequences. According to Mozilla’s follow-up in July,
      the signing team knew that the certificate would expire but believed that Firefox did not check the date, and no test
      ran the browser at a future date.
    lookFor:
      - >-
        Names the detector: the browser’s signature check, or the missing warning before the expiry.
      - >-
        Says what followed: Firefox disabled good add-ons before Mozilla could act.

  consensus:
    right: [no-consensus]
    whyRight: Each browser judged its own add-ons, and asked no other browser.
    tempting:
      agreed: >-
        The browsers all reached the same verdict, but each did so alone. Consensus needs machines to consult each other.
      by-hand: >-
        People issued a new certificate and shipped it as a fix. They did not fail over to another site or server.
    answer: |-
      Not involved. No browser asked another, and none had to: each judged its own add-ons by the same rule and came to the same
      verdict.
    lookFor:
      - Says that neither consensus nor election was involved.

  prevention:
    right: [physical-clocks, failure-detectors, failure-models, blast-radius]
    whyRight: >-
      Nearly all add-ons shared one certificate (failure models). No test or alarm showed what its expiry would do
      (physical clocks, failure detectors), and the repair needed a key that was kept offline (blast radius).
    defensible:
      fallacies: >-
        An update channel designed for offline and differently configured browsers would have reached more users sooner.
    tempting:
      replication: Every copy of the certificate had the same expiry date, so more copies would not have helped.
      timing-models: >-
        Timing models are about how long messages and steps may take. An expiry date belongs under physical clocks.
    answer: |-
      List everything that expires, set an alarm long before, and test with the clock moved past that date (physical clocks,
      failure detectors). Ask what all clients share, and diversify it (failure models). Keep a repair path that works when everything else is
      down: the root key was in an offline module that someone had to drive to, and signing, needed to test, was switched off (blast
      radius).
    lookFor:
      - Cites two concepts, each with a runbook action.
      - One of them covers the expiry date, the shared certificate or the repair path.

traps:
  - >-
    “Just re-sign everything”: over 15,000 add-ons, some of which users would have had to fetch by hand.
  - >-
    “Everyone was hit at once”: it spread over a day.
