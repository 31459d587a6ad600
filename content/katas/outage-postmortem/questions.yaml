# The six questions of every analysis, with guidance that reveals no answers. Every incident has the same choices, so
# they give nothing away. Many outages share a textbook label, such as “too slow”, so a choice adds a fact that only a
# reader of the report can know. questions.ts and choices.ts explain the fields.

fallacy:
  question: Which fallacy of distributed computing was violated? Quote the line.
  terms: A fallacy is a false belief about networks that a design relies on.
  claim: The fallacy that fits best
  picks: 1
  guidance: |-
    Say how the report supports your choice, and copy that line into the quotation field. If one fallacy explains how
    the outage started and another why it lasted, choose either, and say which is which. If you chose “none”, say why even the closest doesn’t fit.
  words:
    from: 60
    to: 150
  # For those choices that name no concept of their own.
  concept: fallacies
  # The eight fallacies, in their traditional order, and then “none”.
  choices:
    - id: reliable
      name: The network is reliable
    - id: latency
      name: Latency (delay) is zero
    - id: bandwidth
      name: Bandwidth (capacity) is infinite
    - id: secure
      name: The network is secure
    - id: topology
      name: Topology (layout) doesn’t change
    - id: administrator
      name: There is one administrator
    - id: transport
      name: Transport (moving data) costs nothing
    - id: homogeneous
      name: The network is the same everywhere
    - id: no-fallacy
      name: None of the eight fits

failure-model:
  question: What failure model did the design assume? Was it violated?
  terms: A failure model lists the failures that a design expects and can survive. Any other failure violates it.
  claim: What the design assumed about failures
  picks: 1
  guidance: |-
    Say what the designers expected to fail, and how many at a time. The report often says so when it describes the design.
    Then say what actually failed, and how that was different, with a figure. If several assumptions broke, choose the one that did most harm.
  words:
    from: 70
    to: 200
  concept: failure-models
  choices:
    - id: silent-is-dead
      name: A silent part has crashed
      fact: But it was alive, and only cut off or paused.
    - id: clean-stop
      name: A part either works or stops
      fact: But it limped on, slow or half working.
    - id: clean-restart
      name: A crashed part restarts intact
      fact: But the crash left its saved state wrong.
    - id: good-data
      name: No part supplies bad data
      fact: But a bad value or file was trusted.
    - id: separate-sites
      name: Sites fail independently
      fact: But several relied on one building or link.
    - id: separate-copies
      name: Copies of a program fail one at a time
      fact: But they all hit the same bug or limit.
    - id: safe-operators
      name: No operator’s slip can do much harm
      fact: But one command removed the wrong things.
    - id: bounded-load
      name: Load stays within capacity
      fact: But too much work started the outage.

time:
  question: Were time or clocks involved? How?
  terms: >-
    “Time” can mean three things: what a clock shows, how long something takes, and the order of events.
  claim: The part that time played
  picks: 1
  guidance: |-
    Keep clocks, durations and order apart. Timestamps
    in a report don’t prove that any of them mattered. If your answer is no, give a reason: name what might look like a time problem here, and
    explain why it isn’t one.
  words:
    from: 30
    to: 150
  concept: timing-models
  choices:
    - id: clock
      name: A clock misled
      fact: It jumped, drifted or showed the wrong time.
      concept: physical-clocks
    - id: expiry
      name: Something expired
      fact: A certificate, lease or the like reached its date.
      concept: physical-clocks
    - id: delay
      name: A delay broke the design
      fact: Messages or writes took longer than it allowed for.
    - id: order
      name: The order of events mattered
      fact: Changes raced, or two histories diverged.
      concept: happens-before
    - id: long-recovery
      name: Only the recovery’s length
      fact: Restarting or restoring the system took hours.
    - id: no-time
      name: Time played no part
      fact: None of the other five applies.

detector:
  question: Was a failure detector involved? Too aggressive, too slow, or correct but unhelpful?
  terms: |-
    A failure detector decides that something has failed: a health check, a timeout, an alarm, a person at a screen. It is too
    aggressive if it gives up on a part that still works, and correct but unhelpful if it is right, yet acting on it does no good.
  claim: The detector that mattered most
  picks: 1
  guidance: |-
    Say which one you mean, what it concluded and when, and who acted on it. Then weigh it up, using a figure. If there are several, choose the one
    that mattered most. If none was at fault, say how fast detection was.
  words:
    from: 40
    to: 150
  concept: failure-detectors
  choices:
    - id: aggressive
      name: Too aggressive
      fact: It gave up on a part that still worked.
    - id: late
      name: Too slow, by minutes or hours
      fact: The first alarm came well after the trouble began.
    - id: unnoticed
      name: Too slow, by days or more
      fact: A part had long been failing, and nothing said so.
    - id: blinded
      name: Blinded
      fact: The outage took down the responders’ own monitoring.
    - id: unhelpful
      name: Correct but unhelpful
      fact: Acting on it did harm, or led the wrong way.
    - id: blameless
      name: Not at fault
      fact: No detector caused the outage or drew it out.

consensus:
  question: Was consensus or leader election involved? Did it behave as designed?
  terms: In consensus, several machines agree on one value. In a leader election, they agree which of them is in charge.
  claim: What consensus or an election did
  picks: 1
  guidance: |-
    Did several parties have to agree on a value or a leader, and how? If so, did they agree, and was it on the thing that mattered?
    Distinguish safety (nothing wrong is decided) from progress (something is decided). If the report mentions no such mechanism, don’t invent
    one: say so, and say who decided instead.
  words:
    from: 40
    to: 150
  concept: consensus
  choices:
    - id: agreed
      name: It decided as designed
      fact: The machines agreed, and the harm came anyway.
    - id: no-majority
      name: It stopped as designed
      fact: Too few members could take part.
      concept: quorums
    - id: no-leader
      name: It settled on no leader
      fact: Elections failed, or kept starting again.
      concept: leader-election
    - id: two-leaders
      name: Two took charge at once
      fact: Both acted, because fencing was missing or failed.
      concept: leader-election
    - id: by-hand
      name: >-
        Not involved: people failed over
      fact: They switched to a standby site or server by hand.
    - id: no-consensus
      name: >-
        Not involved: no failover
      fact: No vote mattered, and no standby replaced the failed part.

# Its choices are the glossary’s concepts.
prevention:
  question: Which of the 15 concepts would you cite in a runbook to prevent a recurrence?
  terms: |-
    A runbook lists the actions that a team takes to run and repair a system. The concepts are the usual names for common
    problems and remedies.
  claim: The two concepts that would help most
  picks: 2
  guidance: |-
    The list “The 15 concepts”, below the checks, explains them. For each of your two, give the one action it adds to the runbook: who does
    what, when, and how you would notice if it were skipped. Leave out any action that wouldn’t have changed this outage, however sensible it is.
  words:
    from: 80
    to: 250
