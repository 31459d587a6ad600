# Stories for the quiz, with their answers. story.ts explains the fields.

- id: full-second
  text: >-
    A weather service restarts after an update, which takes it 30 seconds. A thousand display boards in railway stations
    depend on it; a board without an answer asks again on the next whole second, by the station’s exact time. The
    service comes up, receives a thousand requests within the same few milliseconds, runs out of memory, and is
    restarted. Thirty seconds later it comes up again, on a whole second or a little before. After two hours someone
    switches off half of the stations, and the boards come back to life.
  concepts: [overload]
  tempting:
    - id: failure-detectors
      why: >-
        No verdict was wrong: each time the service is reported down, it is.
    - id: physical-clocks
      why: >-
        The boards’ clocks are exact, which is what makes them act in unison. Clocks that disagreed would have been
        kinder.
    - id: blast-radius
      why: >-
        All boards depend on one service, true. But it could handle all of them easily if they did not come in the same
        instant.
  why: >-
    A thousand clients retrying immediately, in unison and without limit, swamp a service that has only just started. With
    backoff and jitter it would have recovered in half a minute.

- id: noon-cache
  text: >-
    At noon the cache in front of a recipe site’s database is emptied by mistake. Each answer now takes the database
    four seconds; browsers wait two, give up, and ask again, while the database keeps working on the abandoned query. By
    one o’clock the cache could have refilled many times over, but every result arrives after its reader has given up.
    At three there are fewer visitors than on any normal day, and still nothing useful comes out. Then someone turns
    everyone away for five minutes, and all is well.
  concepts: [overload]
  tempting:
    - id: fallacies
      why: >-
        No link was too slow: there was ample capacity for the real demand. The loop of wasted work kept itself going.
    - id: failure-models
      why: The mistake at noon was over in a second. What needs explaining is the three hours after it.
    - id: idempotency
      why: Asking for a recipe again is harmless in itself. The total number of requests does the harm.
  why: >-
    The trigger was gone but the failure persisted: abandoned work used all the capacity, so more work was abandoned.
    Only taking the load away breaks such a loop.

- id: four-layers
  text: >-
    A museum’s page asks the shop, which asks the stock, which asks the warehouse, which asks a small old database. Each
    of the four, if it gets no answer, tries three times before it gives up; each team thinks that is modest, and every
    query is read-only. In May the old database is slow for a minute. It usually gets 50 queries a second, and in that
    minute it gets four thousand. It doesn’t recover on its own, although there are no more visitors than usual.
  concepts: [overload]
  tempting:
    - id: idempotency
      why: The queries are read-only, so each is safe to repeat. The problem is how many there are.
    - id: failure-detectors
      why: Nobody was expelled or replaced on a false suspicion. Every service simply retried.
    - id: fallacies
      why: Each team planned for lost answers. None planned for the others’ retries.
  why: >-
    Three tries at each of four levels make 81 queries per visitor, just when the database can least handle them. Only
    one level should retry, within a budget.

- id: cold-pizza
  text: >-
    A pizzeria’s website takes every order and puts it at the end of a list; the kitchen works through it in order of
    arrival. Customers who have waited for 40 minutes cancel by telephone and order elsewhere, but the list is never
    updated. On the evening of a football final it grows to an hour. From then on the ovens are full and every single
    pizza that comes out has been cancelled. At ten o’clock, with hardly an order coming in any more, the kitchen is
    still baking for people who have long since eaten.
  concepts: [overload]
  tempting:
    - id: timing-models
      why: Nobody’s safety rested on the 40 minutes. They merely decide whether the work is still worth doing.
    - id: idempotency
      why: Nothing is baked twice, and it is no secret what has been baked. It is just too late.
    - id: replication
      why: There is one list, and it is not behind on anything it was told. It never receives the cancellations.
  why: >-
    A list that takes everything becomes longer than anyone’s patience, and then all work is for nothing. A short list,
    or turning orders away, would have fed those who could still be fed.
