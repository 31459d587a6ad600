# Stories for the quiz, with their answers. story.ts explains the fields.

- id: shared-valve
  text: >-
    Two controllers share a valve in a brewery. Before it moves the valve, a controller asks the other whether it is
    using it, and goes ahead if no answer has come within 50 milliseconds, because in the laboratory no answer ever took
    longer than eleven. For two years all is well. One night a controller stops for four seconds while its runtime
    collects garbage, in the middle of filling. The other asks, waits its 50 milliseconds, and turns the valve. Both
    were working perfectly and showed the same time to the millisecond.
  concepts: [timing-models]
  tempting:
    - id: failure-models
      why: >-
        Pauses of this kind are ordinary, and the design did have an answer to a controller that falls silent. Its
        answer was safe only below 50 milliseconds.
    - id: physical-clocks
      why: Both showed the right time. What broke was the assumed limit on how long an answer may take.
    - id: failure-detectors
      why: A longer wait would have made the accident rarer. No wait is long enough if safety depends on it.
    - id: leader-election
      why: >-
        A valve that refuses outdated orders would be a second line of defence. The first failed because a laboratory
        observation was treated as a law.
  why: >-
    Eleven milliseconds was an observation, not a guarantee. A design that is unsafe as soon as one answer is late has
    assumed a bound on delay that nobody guaranteed.

- id: sick-link
  text: >-
    Five ministries share a land register. Its makers promise that a change, once proposed, is settled the same way at
    all five, and that changes go through “once the network has settled down”. For two days a faulty line makes delays
    swing between 20 milliseconds and nine seconds, growing whenever the software has just adapted. In those days not
    one change goes through, and not one goes through wrongly. The customer calls it a bug and wants a guaranteed
    deadline for every change.
  concepts: [timing-models, consensus]
  tempting:
    - id: leader-election
      why: Any leader would face the same delays. The promise of progress begins only once they stop swinging.
    - id: overload
      why: Hardly anything is sent. The line is faulty, not full.
    - id: partitions
      why: All five reach each other, sooner or later. Nobody had to choose between two sides.
  why: >-
    The product may stall while delays are unbounded but must always be correct: that is exactly what was sold. No
    method can promise the customer a fixed time, since agreement on one value is impossible to guarantee without a
    bound on delays.

- id: lift-brake
  text: >-
    A lift’s controller works in rounds of ten milliseconds. In each it sends one command to the brake and takes
    whatever confirmation has come in as the answer to it, since the brake has always replied within six. New brake
    firmware keeps a log, and replies after fourteen. From then on each confirmation is read one round late, as the
    answer to the following command. The lift believes its brake is released when it is closing and closed when it is
    opening. Nothing is lost, nothing is garbled, and every reply is true.
  concepts: [timing-models]
  tempting:
    - id: physical-clocks
      why: Only one device counts the rounds, and it counts them well. No two clocks are compared.
    - id: happens-before
      why: >-
        A number in each reply would have exposed the mix-up. The design only worked for so long because of a limit on
        delay that the firmware never promised.
    - id: failure-models
      why: >-
        Nothing failed: a reply after fourteen milliseconds is within what the brake’s data sheet allows.
  why: >-
    Working in rounds is right only if every answer comes within its round. That bound held only by luck, and the new
    firmware broke it.
