# Learners read this before they answer. ../incident.ts explains the fields.

title: >-
  Root cause analysis: significantly elevated error rates on 2019-07-10

publisher: Stripe
url: https://stripe.com/rcas/2019-07-10
published: 12 July 2019
duration: 27 minutes, and later that day 93 minutes
began: 2019-07-10

summary: |-
  Businesses take payments through Stripe’s API. On 10 July 2019 it answered many requests with errors, twice. The first outage
  lasted 27 minutes, from 16:35 to 17:02 UTC. Then service returned, for about four hours. The second outage lasted 93 minutes, from 21:14
  to 22:47. That adds up to two hours in one day. The analysis appeared two days later, on 12 July, and covers both of them. We read only
  part of it.

sources:
  - what: The publisher’s analysis
    url: https://stripe.com/rcas/2019-07-10
    read: in part
    copy: publisher
  - what: Second-hand accounts of the rest
    read: in part
    copy: retelling

labels:
  - People file it under “Raft” or “etcd”. The part of the analysis we read mentions neither.
