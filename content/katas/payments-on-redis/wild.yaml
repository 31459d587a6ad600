# Real systems that made this kata’s mistakes on Redis. A pass unlocks them. WildMistake, in
# content/kata-definition/kata.ts, explains the fields.

- rules: [failover-charged-once, answer-survives-failover]
  what: A user triggered a failover under Sentinel, and saw a counter fall back by ten seconds of acknowledged writes.
  where: Redis, issue 6062
  url: https://github.com/redis/redis/issues/6062

- rules: [charged-with-a-claim, unavailable-is-503, money-moves-once-per-key]
  what: >-
    Twilio went on charging cards while its Redis could not record the payments, so it charged some customers again and
    again.
  where: Twilio, billing incident of July 2013
  url: https://www.twilio.com/blog/2013/07/billing-incident-post-mortem-breakdown-analysis-and-root-cause.html

- rules: [one-failure-does-not-lock]
  what: >-
    Sim took a `SET NX` that timed out for one that had failed, so later runs were turned away by a lock that no one
    knew they held.
  where: Sim, pull request 6864
  url: https://github.com/simstudioai/sim/pull/6864

- rules: [keys-expire]
  what: >-
    The lock in redis-py got its time to live from a second call, so a client that died before that call would hold it
    for ever.
  where: redis-py, issue 818
  url: https://github.com/redis/redis-py/issues/818

- rules: [keys-expire]
  what: Valkey Admin saved an edited value with a plain `SET`, which removed the key’s time to live.
  where: Valkey Admin, pull request 488
  url: https://github.com/valkey-io/valkey-admin/pull/488

- rules: [one-create-at-a-time]
  what: Nexspence stored a token in its lock but released it with a plain `DEL`, which could remove another node’s lock.
  where: Nexspence, issue 223
  url: https://github.com/nexspence/nexspence/issues/223

- rules: [young-claim-left-alone, one-create-at-a-time]
  what: >-
    Powertools for AWS Lambda regarded a claim without a deadline as abandoned, so a duplicate could run beside the
    first request.
  where: Powertools for Python, issue 8386
  url: https://github.com/aws-powertools/powertools-lambda-python/issues/8386

- rules: [one-create-at-a-time, no-reprocessing]
  what: >-
    Powertools for AWS Lambda took over a claim with an unconditional `SET`, which could overwrite a result stored since
    its read.
  where: Powertools for TypeScript, issue 5714
  url: https://github.com/aws-powertools/powertools-lambda-typescript/issues/5714

- rules: [same-body-is-the-same-request, replay-repeats-the-answer]
  what: >-
    Powertools for AWS Lambda left the body’s hash out when it stored the result, and then refused an identical retry.
  where: Powertools for TypeScript, issue 5705
  url: https://github.com/aws-powertools/powertools-lambda-typescript/issues/5705
