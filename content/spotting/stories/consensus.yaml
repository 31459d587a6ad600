# Stories for the quiz, with their answers. story.ts explains the fields.

- id: first-announcement
  text: >-
    Three coordinators of a game must settle which of two maps tonight’s tournament is played on. Each tells the others
    its own choice, and adopts the first choice that it hears, falling back on its own only if no other arrives within a
    second. All messages arrive, none late, but in different orders. Two coordinators load the harbour, one the desert,
    and 900 players find their opponents missing. The postmortem notes that no machine failed, that nobody was ever out
    of reach, and that each did exactly what it was told.
  concepts: [consensus]
  tempting:
    - id: quorums
      why: >-
        Counting would be part of a fix: a map is chosen once two of the three have accepted it. But no count was ever
        taken here, rightly or wrongly.
    - id: partitions
      why: Nobody was out of reach. It was enough for the messages to arrive in different orders.
    - id: happens-before
      why: >-
        No message was caused by another, so there is no causal order to respect. Even perfect stamps would leave three
        first-heard choices.
    - id: leader-election
      why: >-
        One coordinator in charge would be a way out. But choosing it is the same question again: how do three settle on
        one?
  why: >-
    Hearing a choice first doesn’t make it a decision. Nothing in the method makes all three end with the same map; that
    takes a second round, in which a choice counts once most have accepted it.

- id: guaranteed-decision
  text: >-
    A vendor sells three servers that fix the day’s gold price among themselves: by strict rules, without randomness,
    without trusting any limit on delays, and even if one of them stops. “A price is always fixed in the end”, says the
    brochure. A tester doubts it. He stops nothing and loses nothing; he merely holds back one server’s messages at
    well-chosen moments, and lets them all through later. Each time the three are about to settle, a late message sends
    them into another round. After a week there is still no price, and no rule was broken.
  concepts: [consensus]
  tempting:
    - id: failure-detectors
      why: >-
        With no limit on delays, no timeout can tell slow from stopped, so there is nothing to tune. The promise itself
        cannot be kept.
    - id: timing-models
      why: >-
        Close: if the vendor had assumed a limit on delays, it could promise a price. But it explicitly assumed none,
        which makes the promise impossible to keep.
    - id: partitions
      why: Every message arrives in the end, and no server is ever cut off for good.
  why: >-
    No fixed set of rules can guarantee that several servers settle on a value if delays are unbounded and even one may
    stop. That theorem dates from 1985, and the tester is acting out its proof.

- id: three-bookings
  text: >-
    A wedding planner’s program asks a hotel, band and caterer whether they can take a date. Each that says yes must
    hold it until told “go” or “off”. All three say yes. The program notes the outcome, and its machine burns down
    before it has told anyone. The three ask each other: all have said yes, none has heard more. None can release the
    date, because the program might have written “go” and acted on it; none can go ahead, because it might have written
    “off”. They hold the date all summer.
  concepts: [consensus]
  tempting:
    - id: leader-election
      why: A new planner knows no more than they do. The outcome was known in one place only, and that place is gone.
    - id: idempotency
      why: Nobody is about to do something twice. They cannot find out what was decided at all.
    - id: failure-detectors
      why: All three know for certain that the machine is gone. It does not help them.
  why: >-
    All three must reach the same outcome, but once one machine has died they can never learn what it was. A decision
    survives only if several machines hold it, so the survivors can find it.
