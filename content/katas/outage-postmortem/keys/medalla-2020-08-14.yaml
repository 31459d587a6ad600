# Secret until an analysis is submitted. key.ts explains the fields, and ../questions.yaml lists the choices.

questions:
  fallacy:
    right: [administrator, secure]
    whyRight: The program corrected its clock from outside servers that other people ran, and trusted their answers.
    defensible:
      no-fallacy: The false belief was about the time, and none of the eight is about clocks.
      reliable: >-
        Nodes counted on remote time servers and on reaching healthy peers, and the network split into partitions.
      bandwidth: Every node tried to catch up at once, with too few healthy peers to serve them.
    tempting:
      latency: The time servers’ answers were wrong, not late.
      homogeneous: Differences between programs did not start this. The trouble was that most nodes ran the same one.
    answer: |-
      “There is one administrator”: the program adjusted its time using outside servers that the team did not run.
      Or “the network is secure”: answers from outside were trusted.
    lookFor:
      - Ties the fallacy to a fact, such as trusting time servers that other people ran.
      - Quotes a line that shows the named fallacy.
    quote:
      text: >-
        Starting with the receipt of bad responses from 6 different time servers which threw off most nodes running our
        Prysm client at the same time
      tag: P

  failure-model:
    right: [good-data, separate-copies]
    whyRight: One popular program trusted bad answers from time servers, so most of its nodes went wrong at once.
    defensible:
      clean-stop: Nodes kept running with the wrong time, and reportedly voted for slots in the future.
      safe-operators: The team’s rushed fix removed features that every Prysm node needed.
    tempting:
      bounded-load: Wrong time started the outage. The overload came later, when nodes all tried to catch up.
      separate-sites: The nodes shared a program and its time servers, not a building or link.
    answer: |-
      Assumed: the time servers give good answers, and only a scattered minority of validators fail.
      Violated: one popular program trusted a bad time, and was wrong on most of its nodes at once. That is correlated, and
      it is wrong values rather than silence. The rushed fix was a second correlated fault.
    lookFor:
      - >-
        Assumed: only scattered validators fail, or time servers and releases can be trusted.
      - >-
        Violated: many were wrong together, through one program.

  time:
    right: [clock]
    whyRight: The program corrected good clocks to a wrong time, which it had got from outside servers.
    defensible:
      order: The network split, and nodes reportedly built many competing histories of the chain.
    tempting:
      delay: Slow messages did not start this. Reportedly, nodes believed that it was four hours later than it was.
      long-recovery: >-
        Recovery did take days, but time was also the cause: Prysm adopted a wrong time from outside servers.
    answer: |-
      Yes, it is the cause. Good clocks were corrected to a wrong time. Reportedly answers of several time servers were averaged, and
      an average lets one liar move everyone; a median would not have. The team switched to using only the system time.
    lookFor:
      - Clocks were corrected to a wrong time, or the chain split into competing histories.
      - >-
        Says what would have helped: no correction from outside, a median, or a limit on the step.
    quote:
      text: If a validator’s time is indeed off, we can tell them, but will not forcefully change it.
      tag: P

  detector:
    right: [blameless]
    whyRight: The wrong time and a rushed fix explain the outage. None of the sources that we read blames a detector.
    defensible:
      aggressive: Prysm’s clock check judged good system clocks to be wrong, and overrode them.
      unhelpful: The team saw a real fault, but the fix that they rushed out made the outage worse.
    tempting:
      late: >-
        Reportedly, participation collapsed within minutes and people saw it happen. The rushed fix and the catching up
        drew the outage out.
    answer: >-
      Not at fault: nothing we read blames a detector. The wrong time and the rushed fix explain the outage without one.
    lookFor:
      - Says why no detector was at fault, or shows how the clock check or the rushed response did harm.

  consensus:
    right: [no-majority]
    whyRight: >-
      Finality needs a supermajority of validators. Reportedly, wrong clocks left too few of them, so nothing was made
      final.
    tempting:
      agreed: The validators did not agree on a wrong result. Reportedly too few took part for anything to become final.
      no-consensus: The network exists to agree on a chain of blocks, and its validators vote on them.
      two-leaders: >-
        The chain reportedly split into branches, but none took charge: no branch had enough votes to become final.
    answer: |-
      Yes. Finality needs a supermajority of validators, and wrong clocks took them away: reportedly most stopped being active and
      some acted for slots in the future. Consensus did its job: without enough validators nothing was made final.
    lookFor:
      - Finality needs a supermajority, and too few validators took part.
      - >-
        As designed: no finality rather than a wrong one.

  prevention:
    right: [physical-clocks, failure-models, quorums, blast-radius]
    whyRight: >-
      Outside servers could move the nodes’ clocks (physical clocks). So many ran one program that its fault took the
      supermajority away (failure models, quorums), and a rushed fix failed on many at once (blast radius).
    defensible:
      overload: Every node tried to catch up at once, so staggering them would have eased the recovery.
      consensus: Finality needs two thirds of the votes, so the runbook should restore participation first.
      partitions: The network split, and nodes needed a way to find healthy peers and rejoin.
      fallacies: Treating outside time servers as untrusted would have kept the wrong time out.
      failure-detectors: A clock check that only warns, as the team now intends, would have left good clocks alone.
      timing-models: >-
        Validators act in fixed time slots, so the team should test what happens when nodes fall outside them.
    tempting:
      vector-clocks: Validators need the time of day to know when to vote. A vector clock cannot give them that.
      happens-before: A Lamport clock orders events, but cannot tell a validator that its time slot has begun.
    answer: |-
      Never move a clock far on anyone’s word (physical clocks). Have more than one program in wide use, so
      that a fault in one can’t take a supermajority away (failure models, quorums). Roll fixes out to a few nodes first
      (blast radius). It also helps to let nodes catch up one after another (overload).
    lookFor:
      - Cites two concepts, each with a runbook action.
      - One of them covers the wrong time, the reliance on one program, the rushed fix or the recovery.
    quote:
      text: This fix contained a critical flaw which removed all necessary features for our nodes to function.
      tag: P

traps:
  - >-
    “Clock drift”: good clocks were moved.
  - >-
    “The network needs outside time servers”: the authors say that the service was never needed.
  - >-
    “The first fault did all the damage”: the rushed fix did much of it.
  - >-
    “Funds were lost”: it was a test network.
  - >-
    How many time servers were wrong: the opening says six, second-hand accounts say one in six. Do not hold either
    against the author.
