# Learners read this before they answer. ../incident.ts explains the fields.

title: 1.1.1.1 lookup failures on October 4, 2023
publisher: Cloudflare
url: https://blog.cloudflare.com/1-1-1-1-lookup-failures-on-october-4th-2023/
published: 4 October 2023
duration: 3 hours and 32 minutes
began: 2023-10-04

summary: |-
  1.1.1.1 is Cloudflare’s public DNS resolver. From 07:00 UTC on 4 October 2023 some valid queries were answered with
  SERVFAIL, which tells the client that the lookup failed. At the peak this affected 15% of all queries, far more than on a normal day,
  and most of the trouble was at the largest sites. A first attempt to fix it, at 08:50, had no effect. After another, at 10:30, answers
  were normal again at 10:32, 3 hours and 32 minutes after the trouble started. The incident was closed at 11:02; the report’s
  introduction gives 11:00 as the end.

sources:
  - what: The publisher’s report
    url: https://blog.cloudflare.com/1-1-1-1-lookup-failures-on-october-4th-2023/
    read: whole
    copy: archive

labels:
  - Not the Cloudflare incident of 30 October 2023, which concerned Workers KV.
