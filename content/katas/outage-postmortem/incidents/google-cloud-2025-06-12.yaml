# Learners read this before they answer. ../incident.ts explains the fields.

title: Multiple GCP products are experiencing Service issues
publisher: Google Cloud
url: https://status.cloud.google.com/incidents/ow5i3PPK96RduMcb1SsW
published: 13 June 2025
duration: 7 hours and 27 minutes on the status page; 3 hours for the main outage
began: 2025-06-12

summary: |-
  From 10:51 PDT on 12 June 2025 requests to many Google Cloud services returned errors. Some regions recovered sooner than
  others; in us-central1, one of the larger ones, it took up to about two hours and 40 minutes. The status page puts the end at 18:18,
  seven hours and 27 minutes after the start; further down, it counts three hours, from 10:49 to 13:49. The report appeared the
  next day.

sources:
  - what: The publisher’s report and status updates
    url: https://status.cloud.google.com/incidents/ow5i3PPK96RduMcb1SsW
    read: whole
    copy: archive
