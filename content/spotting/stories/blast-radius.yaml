# Stories for the quiz, with their answers. story.ts explains the fields.

- id: sealed-password
  text: >-
    At a tax office, deploying or rolling back a release means signing in to a tool, which checks your identity with the
    office’s sign-in service. At 14:00 a bad release of the sign-in service goes out. At 14:01 an alarm says so,
    correctly, and the engineer on duty knows immediately which release to roll back. She cannot sign in to the tool.
    The emergency password is in a sealed envelope, in a safe, in a building whose doors ask the sign-in service. The
    release is rolled back at 17:00.
  concepts: [blast-radius]
  tempting:
    - id: failure-detectors
      why: The fault was correctly identified within a minute. Those who knew could not act.
    - id: failure-models
      why: >-
        A bad release is the most ordinary fault there is, and was expected. But this one took down the tool needed to
        fix it.
    - id: partitions
      why: Everything could reach everything. The sign-in service just said no to everyone.
  why: >-
    The repair tool depends on what it repairs, and so does the door to the spare key. One fault got through three
    barriers, because all three had the same hole.

- id: field-devices
  text: >-
    A district heating company’s 600 valves ask the control centre for their settings, and keep the last ones if it does
    not answer. In a storm the centre is out of reach for six hours; the valves keep their settings, and nobody is cold.
    The pumps are another matter. A program switches them on and off according to the demand that the valves report. It
    receives no reports, takes that for a demand of zero, and switches off two of the three pumps. Demand has not
    changed, no valve has failed, and now people are cold.
  concepts: [blast-radius]
  tempting:
    - id: overload
      why: Demand was the same as ever. Capacity was taken away, on the strength of reports that were missing.
    - id: failure-detectors
      why: >-
        Nobody was declared dead. But there is a resemblance: silence was treated as information. What matters is what a
        part does when it is left without directions.
    - id: partitions
      why: >-
        Nothing had to be kept the same on two sides. The valves show that you can ride out the silence without any such
        choice.
  why: >-
    A part that loses its controller should keep using its last known good state. The valves do but the pumps don’t, so
    a control centre outage became a heating outage.

- id: price-file
  text: >-
    A supermarket’s head office sends a file with new prices to all 1,100 shops, in the same minute, every Monday at
    six. A till that receives it throws the old file away and reads the new one. One Monday the file ends in the middle
    of a line. No shop got it first. Every till shows “no prices”. The corrected file is ready at five past six; but
    tills fetch files through a program that starts only after the prices have been read, so someone must drive to each
    shop with a memory stick.
  concepts: [blast-radius]
  tempting:
    - id: failure-models
      why: >-
        All tills do share one weakness, which is hard to avoid. Exposing them all in the same minute, with no way back,
        was a choice.
    - id: failure-detectors
      why: The corrected file was ready after five minutes. Nobody was slow to notice.
    - id: replication
      why: >-
        The file was repeated faithfully 1,100 times. If one shop had received it a quarter of an hour earlier, only
        that shop would have failed.
  why: >-
    The file went to every shop at once, the last good one was thrown away, and the fix depended on the broken part. If
    a few shops had gone first and kept yesterday’s prices, nobody would have noticed.
