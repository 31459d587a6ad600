# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [no-fallacy]
    whyRight: The fallacies are about networks, but here a deployment tool mistook a staging build for a production one.
    defensible:
      topology: The route changed, and sent traffic to a build that ran nowhere in production.
      administrator: >-
        The deployment tool was designed for one tenant, but handled both a staging and a production account.
      homogeneous: The tool treated staging and production builds alike, although only one kind could serve production.
      reliable: Products and rollback tools all assumed that they could reach Workers KV, and it became unreachable.
    tempting:
      secure: >-
        The 401 errors were not a breach. They came from a staging build that wasn’t authorised to run in production.
      bandwidth: Nothing ran out of capacity. Requests failed because they went to the wrong build.
    answer: |-
      No fallacy fits cleanly. The closest are “topology doesn’t change”, because traffic was sent to a build that ran nowhere in
      production, and “there is one administrator”, because the tool was built for one tenant and mixed up the builds of two environments.
    lookFor:
      - Names the closest fallacy and admits that the fit is not clean, or argues why it is.
      - Quotes a line that supports the choice.
    quote:
      text: >-
        the deployment mechanism pointed the production environment to a version that was not running anywhere in the
        production environment, effectively black-holing traffic
      tag: A

  failure-model:
    right: [good-data]
    whyRight: The deployment tool listed a staging build among the production builds, and that answer was trusted.
    defensible:
      separate-sites: No building failed, but products at every site, and the tools to repair them, relied on one store.
      clean-stop: >-
        Workers KV never went silent: it kept answering, with 401 errors that looked valid.
    tempting:
      safe-operators: Engineers ran a normal rollout and removed nothing. A bug in the tool gave them the wrong build.
      separate-copies: >-
        The bug was in the deployment tool, not in the copies of Workers KV. Traffic simply stopped reaching them.
    answer: |-
      The design assumed that its own tools give correct answers, and that a bad release can be rolled back.
      Both assumptions failed. The deployment tool gave a plausible wrong answer, a staging build in a list of production
      builds. And recovery shared the fault’s fate: rolling back went through the same tool, and through Access, which needs
      the very store that was down.
    lookFor:
      - >-
        Assumed: answers can be trusted, and a bad release can be rolled back.
      - >-
        Violated: a wrong answer that looks right, from the deployment tool or the store.
      - >-
        Violated: the means of recovery depended on what had failed.
    quote:
      text: The internal progressive deployment API returns staging build GUID to a call to list production builds.
      tag: A

  time:
    right: [no-time]
    whyRight: A tool gave a wrong answer, and traffic followed it. No clock, expiry or race had a part in that.
    tempting:
      long-recovery: >-
        The whole outage lasted 37 minutes, not hours. The rollback was delayed because engineers were locked out of
        their tools.
      expiry: No token or certificate expired. The 401 errors came from a build that wasn’t authorised for production.
      order: No changes raced. A bug made the tool list staging and production builds together.
    answer: |-
      Not involved. Nothing in the report depends on clocks, on expiry or on the order of events; its times of day say only how long
      people were kept from acting.
    lookFor:
      - Says that time was not involved, with a reason rather than a bare no.

  detector:
    right: [unhelpful]
    whyRight: Alerts fired at once, but they led to a rollback, which made things worse.
    defensible:
      blameless: Alerts fired immediately, and the delay came from the rollback tools.
    tempting:
      late: Alerts fired immediately. The 21-minute delay came afterwards, while engineers tried to roll back.
      blinded: Engineers lost their sign-in and rollback tools, but the report mentions no loss of monitoring.
    answer: |-
      Correct but unhelpful. Alerts fired immediately, but the rollback at 19:54 made things worse. Engineers then needed about
      21 minutes to switch the route by hand, because their usual tools needed the store.
    lookFor:
      - Detection was immediate.
      - >-
        It did not help: about 21 minutes passed between the failed rollback and the manual fix, and why.
    quote:
      text: >-
        This routed a percentage of traffic to the wrong destination, triggering alerting and leading to the decision to
        roll back.
      tag: A

  consensus:
    right: [no-consensus]
    whyRight: >-
      One tool gave one wrong answer, and traffic followed it. Nothing had to be agreed on, and no leader was lost.
    defensible:
      by-hand: At 20:15 engineers switched the route by hand to the previous working build.
    tempting:
      agreed: The report mentions no vote. A single deployment tool chose the wrong build.
    answer: |-
      Not involved. No leader was lost or elected, and nothing had to be agreed on: one tool gave one wrong answer, and traffic
      followed it.
    lookFor:
      - Says that neither consensus nor election was involved.

  prevention:
    right: [blast-radius, failure-models, failure-detectors]
    whyRight: >-
      A wrong answer from a tool was trusted (failure models). Alerts did not bring a good build back (failure
      detectors), and the tools for repair needed the store that was down (blast radius).
    defensible:
      fallacies: Planning for Workers KV to be unreachable would have shown that the rollback depended on it.
    tempting:
      replication: No data was lost or stale. More copies inside Workers KV would have been just as unreachable.
      overload: Nothing was overloaded, and a retry would have met the same 401 error.
    answer: |-
      Keep rollback independent of what may fail, and rehearse it with the store down (blast radius). Expect
      wrong answers and not only missing ones, and check what a deployment is about to point to (failure models). Let an
      alert trigger an automatic return to a known good build (failure detectors).
    lookFor:
      - Cites two concepts, each with a runbook action.
      - One of them covers checking a deployment’s target, or a rollback that works when the store is down.
    quote:
      text: >-
        Ensure that the rollback process has access to a known good deployment identifier and that it works when
        Cloudflare Access is down.
      tag: A

traps:
  - >-
    “A network partition”: every message arrived, at the wrong place.
  - >-
    “Local caches saved it”: the report says that products failed even with a cached value. Its one exception is
    single-file cache purge.
  - Confusing it with the incident of 2 November 2023.
