# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [no-fallacy]
    whyRight: The code assumed that time never runs backwards, and none of the eight fallacies is about clocks.
    defensible:
      latency: >-
        It is the closest: the code assumed that a measured round trip could never be less than zero.
    tempting:
      reliable: >-
        No messages were lost, and the code already allowed for resolvers that fail. Its false belief was about the
        clock.
      homogeneous: >-
        The report blames no difference between machines. The bug compared two readings of one machine’s clock.
    answer: |-
      None fits cleanly, because no fallacy is about clocks. The closest is “latency is zero”: a round trip was assumed never to be
      less than zero, but came out negative.
    lookFor:
      - Says that no fallacy covers clocks, or argues for the closest, latency is zero.
      - Quotes a line on time going backwards, or on the difference between two times.
    quote:
      text: some code assumed that the difference between two times would always be, at worst, zero
      tag: A

  failure-model:
    right: [good-data]
    whyRight: >-
      The design allowed for slow or failed resolvers, but it trusted a negative round-trip time that came from the
      local clock.
    defensible:
      separate-copies: One leap second triggered the same bug in RRDNS at many sites at once.
      clean-stop: RRDNS caught each panic and kept running, while some of its lookups failed.
    tempting:
      clean-restart: The process never crashed, because the panic was caught. Restarting it was part of the fix.
      separate-sites: Several sites failed together, but they shared a bug and a leap second, not a building or link.
    answer: |-
      Resolvers that fail or are slow were in the model: they got a penalty. A bad value from the local clock
      was not, so the code trusted a negative round-trip time. Internally that is a timing fault; externally it showed as
      omissions, lookups that were not answered. The process itself survived, because the panic was caught.
    lookFor:
      - >-
        Assumed: upstream resolvers may fail or be slow, but RRDNS and its measurements are sound.
      - >-
        Violated: the local clock stepped back, and a negative value made lookups fail.
    quote:
      text: The weighted selection code, at a later point, was being fed the negative number which caused it to panic.
      tag: A

  time:
    right: [clock]
    whyRight: The wall clock stepped back at the leap second, so some measured round trips came out negative.
    tempting:
      delay: >-
        The resolvers answered in milliseconds. That is why a one-second step was enough to make the measured time
        negative.
      order: Each reply came after its request, and nothing raced. Only the clock readings were out of order.
      long-recovery: >-
        The fix did take hours to roll out, but time was also the cause: the clock stepped back.
    answer: |-
      Yes, it is the cause. With the leap second the wall clock stepped back by one second, as it should. Round trips were measured
      as the difference of two readings of that clock; they take milliseconds, so some came out negative, and after smoothing a negative value
      was stored and handed to a random function that panics on one. Durations need a monotonic clock, which Go did not offer at the time.
    lookFor:
      - >-
        Time is the cause: the wall clock stepped back at the leap second.
      - Durations must be measured with a monotonic clock.
      - >-
        The step was legitimate: the code assumed too much.
    quote:
      text: this function does not guarantee monotonicity
      tag: A

  detector:
    right: [blameless]
    whyRight: >-
      The problem reached an engineer in ten minutes, and was confirmed in 34. A negative duration did the harm, not an
      alarm.
    defensible:
      late: The problem reached engineers after ten minutes, and was confirmed only after 34.
    tempting:
      aggressive: RRDNS never judged a working resolver to have failed. Its selection code panicked before it chose one.
      unhelpful: >-
        The round-trip estimate did harm, but it was not correct: it was negative. The escalation led engineers to the
        right fix.
    answer: |-
      Not at fault: it took ten minutes to reach a person and 34 to confirm the problem. But the round-trip estimate resembles
      a detector, because it decides which resolver to ask, and bad input to it did the damage.
    lookFor:
      - >-
        Says how fast detection was: ten minutes to reach engineers, or 34 to confirm.
      - >-
        Bonus: sees that the round-trip estimator judges the resolvers.

  consensus:
    right: [no-consensus]
    whyRight: >-
      Each machine chose its resolvers from its own measurements, so there was nothing to agree on and nobody to elect.
    tempting:
      no-leader: Choosing a resolver is not an election. Each machine made its own weighted choice.
      by-hand: Engineers patched and restarted the same servers. They did not fail over to others.
    answer: |-
      Not involved. Every machine chose its resolvers independently, from its own measurements; nothing had to be agreed on, and
      nobody was elected.
    lookFor:
      - Says that neither consensus nor election was involved.

  prevention:
    right: [physical-clocks, failure-models, blast-radius]
    whyRight: >-
      The code measured durations with the wall clock (physical clocks), and did not expect it to step back (failure
      models). A fix is safest on one machine first, as Cloudflare did it (blast radius).
    defensible:
      timing-models: >-
        Listing and testing the code’s assumptions about measured delays would have exposed the negative case.
      failure-detectors: The code that rates resolvers should discard impossible measurements, as it did after the fix.
    tempting:
      happens-before: A Lamport clock orders events, but cannot measure how long a round trip takes.
      vector-clocks: No versions conflicted. The code needed a duration, which a vector clock cannot give.
      consensus: Agreeing on the time would not have helped. Both readings came from one machine.
    answer: |-
      Measure durations with a monotonic clock. If there is none, refuse negative durations, as the one-character fix did (physical clocks). Count a
      stepping clock among the faults, and test one (failure models). Roll a fix out to one machine, one site, the worst site, then all, as
      was done (blast radius).
    lookFor:
      - Cites two concepts, each with a runbook action.
      - One of them covers a clock that steps back, or the negative duration that results.

traps:
  - >-
    “The time servers were wrong”: a leap second is a legitimate step.
  - >-
    “All DNS was down”: at most about 0.2% of queries.
