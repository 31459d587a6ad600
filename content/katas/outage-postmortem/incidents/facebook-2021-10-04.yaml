# Learners read this before they answer. ../incident.ts explains the fields.

title: More details about the October 4 outage
publisher: Facebook
url: https://engineering.fb.com/2021/10/05/networking-traffic/outage-details/

otherUrls:
  - https://engineering.fb.com/2021/10/04/networking-traffic/outage/

published: 5 October 2021
duration: not stated in the report
began: 2021-10-04

summary: |-
  On 4 October 2021 Facebook’s services became unreachable, and nobody could use them. Work inside the company was disrupted as
  well. When the services came back, load returned gradually. The report appeared the following day, and we read all of it. It does not
  say how long the outage lasted, so if you want to give a number of hours, you will need to find and cite another source.

sources:
  - what: The publisher’s report
    url: https://engineering.fb.com/2021/10/05/networking-traffic/outage-details/
    read: whole
    copy: archive
