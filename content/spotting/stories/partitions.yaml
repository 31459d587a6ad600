# Stories for the quiz, with their answers. story.ts explains the fields.

- id: ticket-offices
  text: >-
    A concert hall sells its seats from two offices, each with the whole seating plan on its own computer; the two
    report every sale to each other immediately. On Saturday a cable is cut, and they cannot. Both offices go on
    selling, “to stay open”: the staff have been told never to send anyone away. On Monday the cable is repaired, and
    the computers compare records: 37 seats have been sold twice. The director asks for a second cable, and for an
    apology from whoever sold the second ticket.
  concepts: [partitions]
  tempting:
    - id: idempotency
      why: No request was repeated. Different customers asked different offices, and both were served.
    - id: fallacies
      why: >-
        Nobody assumed that the network never fails: there was an instruction for this very case, and it was to sell.
    - id: vector-clocks
      why: >-
        On Monday the computers saw perfectly well that each office had sold the seats without knowing of the other’s
        sales. By then it was too late to do anything but apologise.
  why: >-
    While they cannot reach each other, each office can sell or be sure, not both. They sold. Turning customers away, or
    an allocation for each office, would have been the other choices.

- id: confirm-locally
  text: >-
    A wine merchant’s orders are confirmed only once a copy overseas has them, which takes 140 milliseconds each.
    Nothing is broken; in two years the line has not been down for a minute. The shop wants to confirm each order
    immediately from local data and settle differences later: in tests that sold more wine. The auditors object, since
    the last case could then be sold in both places. Both know exactly what they are asking for, and the engineer tells
    them that no cleverness of hers will give them both.
  concepts: [partitions, replication]
  tempting:
    - id: fallacies
      why: Nobody thinks that the distance is free. It has been measured, and is being weighed.
    - id: timing-models
      why: >-
        No one relies on the 140 milliseconds staying what they are. Orders would still be correct if it took a minute.
    - id: overload
      why: The line and the copy have capacity to spare. An order waits because light takes its time.
  why: >-
    Even with every link up, answering without asking the remote copy is faster but may be wrong. It is a milder form of
    the trade-off you face when the link is cut, and the way you replicate decides which side you take.

- id: cabinet-next-door
  text: >-
    A clinic has two buildings and keeps each patient’s record in both. Its system was bought with the promise that no
    doctor ever sees an outdated record: before it shows one, it asks the other building. In January the line between
    the buildings is down for four hours. In building B the doctors have a server that holds every record, complete up
    to the minute the line went down, and are shown none, not even an allergy. Nobody had asked them what they would
    rather have.
  concepts: [partitions]
  tempting:
    - id: replication
      why: The copy in B was complete up to the minute. The system would not show it, because it could not be sure.
    - id: failure-detectors
      why: The other building really was unreachable, and that was noticed immediately.
    - id: blast-radius
      why: >-
        Making B able to stand alone is exactly what the promise forbids. The dependency follows from that earlier
        choice.
  why: >-
    When the other side is unreachable, you can answer from local data or refuse. This system refuses, as promised; for
    an allergy, the other choice would have been the better one. It should have been made on purpose, record by record.
