# Writers see a rubric only after submitting. content/prose/rubric.ts explains the fields.

# The IETF’s idempotency-key-header draft, and the Amazon Builders’ Library on making retries safe.
explanation:
  lines:
    - id: claim
      text: The key is claimed atomically before anything is charged, so only one concurrent request proceeds.
      lookFor:
        - >-
          atomic: an insert that fails if the key exists, not a read followed by a write
        - before the charge

    - id: record
      text: The outcome is stored under the key, and retries are answered from the record.
      lookFor:
        - same answer, same charge
        - final answers, including declines

    - id: unknown
      text: If the outcome is unknown, any further charge uses the same downstream key, never a fresh one.
      lookFor:
        - a lost answer is not a failure
        - the client’s key is passed on to the processor
  model: >-
    The first request claims the client’s key in one atomic insert, passes that key on with the charge and stores the
    answer under it, so every retry gets that answer or is told to come back.
  traps:
    - The network delivers each request exactly once.
    - Check whether the key exists, then insert it.
    - A lock alone, without a stored answer.

# What an argument for effectively-once processing must establish, in the order of a request’s steps.
argument:
  lines:
    - id: delivery
      topic: What may happen to a request
      text: >-
        A request may arrive more than once: the client retries, and a missing answer doesn’t tell it whether it was
        charged.
      lookFor:
        - no claim that a request arrives exactly once
        - the ambiguity of a lost reply

    - id: claim
      topic: Concurrent requests
      text: >-
        Only one of several concurrent requests with the same key wins the claim, because the store decides, not the
        handler.
      lookFor:
        - the unique key and the atomic insert
        - what the losers are told

    - id: downstream
      topic: Calling the processor
      text: >-
        A timeout or crash cannot cause a second charge: the processor recognises a repeat by its downstream key, or the
        handler never charges again.
      lookFor:
        - a timeout may have moved the money
        - the same downstream key on every retry, or no retry

    - id: replay
      topic: Retries
      text: A final outcome never changes and is replayed on retries; a retry with a different body is refused.
      lookFor:
        - completed never goes back to in progress
        - the stored hash of the body

    - id: crash
      topic: Crashes
      text: It says what a retry finds after a crash before the charge, and after a crash that follows it.
      lookFor:
        - a claim without an answer, in both cases
        - why the retry cannot move the money again

    - id: limits
      topic: Assumptions
      text: >-
        It names its assumptions: the store’s atomicity, the processor’s memory of keys, and how long keys are kept.
      lookFor:
        - 24 hours
        - what happens after that
  traps:
    - >-
      “Exactly once”, without saying what: the effect happens once, but delivery may not.
    - Transactions around a call to another system.
    - Covering the happy path and duplicates, but not crashes.
