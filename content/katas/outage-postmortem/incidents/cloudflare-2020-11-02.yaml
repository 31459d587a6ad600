# Learners read this before they answer. ../incident.ts explains the fields.

title: A Byzantine failure in the real world
publisher: Cloudflare
url: https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/
published: 27 November 2020
duration: 6 hours and 33 minutes
began: 2020-11-02

summary: |-
  On 2 November 2020, for six hours and 33 minutes, Cloudflare’s API and dashboard, which customers use to configure its
  services, were degraded. At times only 75% of the requests to the API succeeded, and the dashboard was up to 80 times slower than usual.
  The edge, the machines all over the world that carry customer traffic, kept working. The post is dated 27 November, more than three
  weeks later. Its title is the publisher’s.

sources:
  - what: The publisher’s post, with its postscript
    url: https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/
    read: whole
    copy: archive

labels:
  - Not the Cloudflare outage of 2 November 2023, three years later to the day.
