# Learners read this before they answer. ../incident.ts explains the fields.

title: Outage post-mortem, April 13, 2013
publisher: PagerDuty
url: https://www.pagerduty.com/blog/outage-post-mortem-april-13-2013/

otherUrls:
  - http://blog.pagerduty.com/2013/04/outage-post-mortem-april-13-2013/

published: 24 April 2013
duration: 18 minutes without notifications, within about an hour and a half of trouble
began: 2013-04-13

summary: |-
  PagerDuty notifies engineers when its customers’ systems fail: it pages whoever is on call. On the morning of 13 April 2013
  its systems for sending notifications had trouble. The underlying problem lasted from 7:57 to 9:23 AM Pacific time. Customers saw late
  notifications and some API errors. For 18 minutes, from 8:35 to 8:53, no notification was sent at all, although the events API still
  accepted events. Then PagerDuty began to work through the queued notifications.

sources:
  - what: The publisher’s post
    url: https://www.pagerduty.com/blog/outage-post-mortem-april-13-2013/
    read: whole
    copy: archive
