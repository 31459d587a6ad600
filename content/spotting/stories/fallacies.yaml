# Stories for the quiz, with their answers. story.ts explains the fields.

- id: payroll-page
  text: >-
    A payroll page calls 40 small services, one after another, for each of its 50 rows. In the office, where everything
    ran in one rack, it took two seconds. In spring the services move to a rented data centre, a round trip of 30
    milliseconds away. The page now takes a minute, every time. The team looks at each service and finds it answering
    instantly; CPUs are idle, nothing is queued, nothing is refused. No alert has fired, no request has failed, and the
    line is better than its contract promises.
  concepts: [fallacies]
  tempting:
    - id: overload
      why: >-
        Every call is healthy and prompt, and no queue has formed. There are just 2,000 calls in a row, and each now
        costs a round trip.
    - id: timing-models
      why: >-
        No delay exceeded a limit: the page is correct, and exactly as slow as the arithmetic predicts.
  why: >-
    The page was written as if asking another machine took no time. 2,000 round trips of 30 milliseconds take a minute,
    with nothing broken anywhere.

- id: built-in-addresses
  text: >-
    A mobile app for parking tickets has the addresses of its partner’s servers hard-coded. The partner, a separate
    company, plans to change them and says so six months ahead, in a message to a mailbox that nobody has read since its
    owner left. On the announced day the old servers are switched off. Phones that have updated the app in the last
    month work, because a new colleague happened to ask. All others show a blank page, over connections without a single
    lost packet.
  concepts: [fallacies]
  tempting:
    - id: partitions
      why: >-
        Nobody was cut off: the network delivered every packet. The app called an address where the service no longer
        lives.
    - id: failure-models
      why: The old servers did not fail. They were retired, as announced, on the announced day.
    - id: blast-radius
      why: >-
        Most phones did fail together, but that is an effect, not the cause. Smaller groups of phones would have failed
        just as surely, one after another.
  why: >-
    The app relies on two of the eight false assumptions: that topology doesn’t change, and that there is one
    administrator. The other administrator had even sent a warning.

- id: ship-reports
  text: >-
    A shipping line collects daily reports from its vessels. For a year the new format is tested between the offices on
    land: every report arrives, long ones too. On board, short reports arrive and long ones never do. The sender sees
    them leave. The satellite service passes packets up to a size that is smaller than on any line on land, and silently
    drops larger ones, as page nine of its manual says. A report gets long when there is much to tell, so the ships in
    trouble are the silent ones.
  concepts: [fallacies]
  tempting:
    - id: failure-models
      why: >-
        Nothing misbehaves: the service passes what its manual says it passes. The designers misunderstood the link.
    - id: idempotency
      why: >-
        Sending again would be safe and useless: the same long report is dropped every time. Nothing here was done twice
        or left in doubt.
    - id: overload
      why: The link carries little traffic. It is the size of a single packet that counts, not how many there are.
    - id: failure-detectors
      why: >-
        The office did take silence for calm, but nobody’s judgement dropped the reports, and a quicker alarm would not
        deliver them.
  why: >-
    What held for every line on land was taken to hold for all lines. Networks are not the same everywhere, and this one
    says so in its manual.
