# Stories for the quiz, with their answers. story.ts explains the fields.

- id: bank-call
  text: >-
    A bicycle shop’s till asks the bank to take 1,240 from a customer’s account. For eight seconds nothing comes back;
    the till gives up and asks again, and this time the answer is “done”. On the evening’s statement the money has been
    taken twice. The bank shows its log: both requests arrived, both were carried out in a fifth of a second, and both
    answers were sent. The first answer was lost on a bad mobile link. The shop’s programmer sets the till to wait for a
    minute.
  concepts: [idempotency]
  tempting:
    - id: failure-models
      why: >-
        A lost answer is the most common fault of all, and the till was prepared for it. It was the retry that took the
        money twice.
    - id: overload
      why: >-
        The bank was quick, and one more request is no burden. And a lost answer never arrives, however long you wait.
    - id: failure-detectors
      why: >-
        The till did not decide that the bank was dead. It just could not know, and no one could have, whether the money
        had been taken.
    - id: fallacies
      why: >-
        The programmer did expect the link to lose things, hence the second request. He did not think about what had
        become of the first.
  why: >-
    Without an answer, the first request may or may not have been carried out. Resending is safe only if a repeat
    changes nothing, which takes a key, created once per purchase, that lets the bank recognise it.

- id: marked-first
  text: >-
    A wholesaler’s invoice robot takes batches of 900 orders from a queue. It first marks the whole batch as done, so
    that no other robot takes them as well, and then writes the invoices. In March it is switched off between the two.
    The queue, asked the next day, is certain: 900 delivered, 900 done. Not one invoice exists, and nothing will ever
    offer these orders to a robot again. The queue’s vendor points out that none of them was delivered more often than
    it should be.
  concepts: [idempotency]
  tempting:
    - id: replication
      why: >-
        No copy lost them: the queue stored and delivered all 900, and recorded what it was told.
    - id: failure-models
      why: >-
        Everyone knew that a robot can be switched off at any moment. The point is what that means for the order of the
        two actions.
    - id: consensus
      why: Only one robot is involved, and it contradicts nobody.
  why: >-
    Mark first and a stop in between loses the work; work first and a stop repeats it. Either the two actions must be
    atomic, or the work must come first and be safe to repeat.

- id: greenhouse
  text: >-
    A nursery’s hub talks to the heating of its greenhouses by radio. The command is “two degrees warmer”. Reception is
    poor in winter, so the hub is designed to resend the command until a confirmation arrives. On the coldest night of
    the year the commands get through and the confirmations do not. The heating carries out each command as it comes. At
    six in the morning the hub receives its first confirmation and stops. It is 41 degrees among the orchids.
  concepts: [idempotency]
  tempting:
    - id: fallacies
      why: >-
        Nobody took the radio to be dependable: the hub repeats precisely because it is not.
    - id: failure-detectors
      why: >-
        The hub never concluded that the heating was dead. It did not know whether it had been heard, which no timeout
        can tell.
    - id: overload
      why: >-
        The heating and the radio could handle far more commands than this. The problem is that the commands’ effects
        add up.
  why: >-
    Retrying until confirmed works only for commands that are safe to repeat. “Heat to 21 degrees” could have been sent
    all night.
