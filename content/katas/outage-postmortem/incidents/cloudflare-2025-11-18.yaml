# Learners read this before they answer. ../incident.ts explains the fields.

title: Cloudflare outage on November 18, 2025
publisher: Cloudflare
url: https://blog.cloudflare.com/18-november-2025-outage/
published: 18 November 2025
duration: about 3 hours and 10 minutes for most; all clear after 5 hours and 46 minutes
began: 2025-11-18

summary: |-
  From about 11:20 UTC on 18 November 2025, people who visited sites behind Cloudflare were shown 5xx errors; the report’s
  timeline puts the first of them at 11:28. Some customers saw other kinds of fault. For some time the problem came and went. After other
  attempts, a workaround at 13:05 reduced the impact on Workers KV and Access. At 14:30 most traffic was flowing again, about 3 hours and
  10 minutes into the incident. The dashboard was slow once more from 14:40 to 15:30. At 17:06 all was clear, after 5 hours and 46
  minutes. The report appeared on the same day.

sources:
  - what: The publisher’s report
    url: https://blog.cloudflare.com/18-november-2025-outage/
    read: whole
    copy: archive
