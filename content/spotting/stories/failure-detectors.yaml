# Stories for the quiz, with their answers. story.ts explains the fields.

- id: nightly-backup
  text: >-
    Twenty servers keep a film archive. Each must say “here” every 200 milliseconds, and one that misses a single turn
    is expelled and its films are copied again from the others. At two in the morning the backup starts and slows every
    disk a little. Six servers are a few milliseconds late; all six are expelled. Copying what they held keeps the
    remaining disks so busy that five more are late. By half past two, three servers are left, copying day and night,
    and not one machine has anything wrong with it.
  concepts: [failure-detectors, overload]
  tempting:
    - id: timing-models
      why: >-
        The 200 milliseconds are indeed a limit that nobody guarantees. But a late turn wasn’t unsafe in itself: the
        harm came from how it was interpreted.
    - id: failure-models
      why: Not one of them crashed. They were slow for a moment, and the judgement was hasty.
    - id: quorums
      why: >-
        Too few are left in the end, but that is the outcome. The films were held by machines that had been expelled
        while healthy.
  why: >-
    One missed turn is no evidence of death: the judgement was far too hasty. And each wrong verdict created work that
    delayed the others, so that verdicts and load drove each other.

- id: health-page
  text: >-
    A travel agency’s booking servers each have a page that says “ok”; the dispatcher in front asks for it every second
    and sends no one to a server whose page doesn’t load. The page is served by a dedicated thread that does nothing
    else. At ten past nine a bug makes all worker threads of one server wait for each other forever. Its page says “ok”,
    within a millisecond, all morning. A quarter of all customers watch a spinner until the first of them phones at ten.
  concepts: [failure-detectors]
  tempting:
    - id: overload
      why: >-
        The server wasn’t overwhelmed; it was doing nothing. And no shorter timeout would catch it, because the page
        answers in time.
    - id: failure-models
      why: A half-alive server is indeed the fault. But it lasted an hour because the check couldn’t see it.
    - id: blast-radius
      why: Three quarters of the customers were not affected at all. The damage was contained.
  why: >-
    The check asks a thread that has no part in the work, so it can never notice that the work has stopped. It is
    prompt, accurate about itself, and blind.

- id: forty-crews
  text: >-
    A water company’s control room polls forty pumping stations. Any station that has not answered for a minute is taken
    to be down, and a crew is sent out, day or night. One evening a cleaner pulls the cable of the control room’s only
    modem. A minute later forty stations are down, as far as the room can tell, and forty crews are called from their
    beds. The stations are pumping. Someone asks, around midnight, how likely it is that forty stations fail in one
    minute, and looks under the desk.
  concepts: [failure-detectors]
  tempting:
    - id: partitions
      why: >-
        The room really was cut off. But no two sides had to answer anything; the harm came from mistaking the room’s
        own isolation for forty failures.
    - id: failure-models
      why: One cable failed, alone, which any design expects. The forty failures were imaginary.
    - id: blast-radius
      why: The stations rode it out untouched. What spread was a conclusion.
  why: >-
    Silence from everyone at once says more about the listener than about the forty. The room judges each station
    separately, with no limit on how many it can declare down.
