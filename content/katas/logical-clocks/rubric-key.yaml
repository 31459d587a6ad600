# Writers see a rubric only after submitting. content/prose/rubric.ts explains the fields.

# Lamport 1978, section 2 (the clock condition, IR1 and IR2), and Mattern 1988. Either clock answers the question.
explanation:
  lines:
    - id: advance
      text: Every event increments the process’s own counter, or its own entry in a vector.
      lookFor:
        - counting local events and sends, not just receives

    - id: merge
      text: >-
        A message carries the sender’s counter or vector, and the receiver continues from the larger of the two, plus
        one.
      lookFor:
        - the maximum, not the sender’s value
        - for vectors, the maximum of each entry
        - then one more, so that the receive is later than both

    - id: meaning
      text: So a cause always has the smaller stamp. The converse holds only for vectors.
      lookFor:
        - order by cause, not by time
        - no claim that a smaller Lamport time proves a cause
        - >-
          if vectors come up: events are concurrent when neither vector is smaller
  model: >-
    Each process counts its own events and sends the count with each message, and the receiver continues from the larger
    of the two plus one, so every cause has a smaller number than its effects, and a vector of everyone’s counts also
    shows which events are concurrent.
  traps:
    - The clocks are synchronised.
    - A smaller Lamport time means the event happened before.
    - Vectors put all events in one order.
    - The receiver takes the sender’s number.
