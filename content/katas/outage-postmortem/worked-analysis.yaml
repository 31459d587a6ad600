# How the kata opens: why it matters, and a short analysis of one report. The times, the figure and the quotation come
# from the report’s summary and timeline. The effects of the restart come from its section “Root Cause”, of which we
# read only excerpts and the retelling at https://byu-se.github.io/idb/incidents/28.html.

# Markdown paragraphs. They teach every line of the rubric for the kata’s sentence.
why:
  - >-
    After an outage, a company often publishes a **postmortem**: a report of what happened. It is tempting to stop at
    the first thing that broke, or at who broke it. But the next outage will start differently.
  - >-
    So look for the **assumption**: what the design took for granted about the network, failures, time or who decides.
    Find the moment in the report that proved it false. Then give that gap its textbook name, a **concept**, so that you
    recognise it in other systems, including your own.
  - >-
    Six questions lead you there, and your answers make up an **analysis**. Step through a short one first: it explains
    each question’s terms.

# The answers below are public, so a learner cannot choose this report.
report:
  publisher: Twilio
  title: >-
    Billing Incident Post-Mortem: Breakdown, Analysis and Root Cause
  url: https://www.twilio.com/blog/2013/07/billing-incident-post-mortem-breakdown-analysis-and-root-cause.html
  # Other addresses at which the publisher has served it.
  otherUrls:
    - https://www.twilio.com/en-us/blog/billing-incident-post-mortem-breakdown-analysis-and-root-cause-html
    - https://www.twilio.com/blog/2013/07/billing-incident-post-mortem.html

story: |-
  Twilio kept its customers’ balances in the database Redis. One server, the primary (“master”), took every
  change, and replicas (“slaves”) kept copies. At 08:35 UTC on 18 July 2013, all the replicas lost their connection. They
  then asked for a full copy at once, which overloaded the primary. After a restart, it had every balance at zero and
  refused changes. No payment raised a balance, so automatic top-ups kept charging. The incident affected 1.4% of customers.

answers:
  fallacy:
    claims: [reliable]
    answer: >-
      The first, “the network is reliable”. The design took for granted that the replicas would never all lose their
      connection together. At 08:35 they did:
    # The publisher’s words.
    quotation: >-
      We experienced a loss of network connectivity between all of our billing redis-slaves and our redis-master.
    concepts: [fallacies]

  failure-model:
    claims: [good-data]
    answer: >-
      Keeping copies suggests that the design expected a server to stop, one at a time. That was violated twice. The
      replicas failed together. And after its restart at 09:42, the primary was alive but wrong: it answered that every
      balance was zero, and the billing system believed it.
    concepts: [failure-models, replication]

  time:
    claims: [order]
    answer: >-
      Clocks, no: the report is full of times, but the failure didn’t depend on what any clock showed. The order of
      events did matter. The billing system charged a card first and updated the balance afterwards, so the money had
      already moved when the update failed.
    concepts: [physical-clocks]

  detector:
    claims: [aggressive]
    answer: >-
      Yes, two. The engineers on call took an overloaded server for one that needed a restart, three minutes after
      services began to fail: too aggressive. Monitoring noticed the billing errors at 10:28, 46 minutes after that
      restart: too slow.
    concepts: [failure-detectors]

  consensus:
    claims: [no-consensus]
    answer: >-
      No. There was a leader, the primary, but a configuration file gave it that role, not a vote. The restart read the
      wrong file, so the server came back as a replica, and no server accepted changes.
    concepts: [consensus, leader-election]

  prevention:
    claims: [idempotency, overload]
    answer: >-
      Overload: if the primary is busy copying, the engineer on call reconnects the replicas one by one instead of
      restarting it. Idempotency, or being safe to repeat: the billing team records each top-up before charging for it,
      and tests before each release that a repeat charges nothing.
    concepts: [overload, idempotency]
