# Learners read this before they answer. ../incident.ts explains the fields.

title: Technical details on the recent Firefox add-on outage
publisher: Mozilla
url: https://hacks.mozilla.org/2019/05/technical-details-on-the-recent-firefox-add-on-outage/
published: 9 May 2019
duration: a fix was shipped in under 9 hours; most users had it 6 to 12 hours later
began: 2019-05-04

summary: |-
  Firefox can be extended with add-ons. On 4 May 2019 (UTC) users’ add-ons stopped working, and more and more people were
  affected. The team sent out a hotfix first. Then it prepared a second fix, a system add-on, and distributed it through the browser. That
  was ready in under 9 hours; most users had it 6 to 12 hours later. Some were not reached, including people who used Firefox on Android
  or certain rebuilt or very old versions. Some people lost their add-ons’ data.

sources:
  - what: The publisher’s post, except for its last lines
    url: https://hacks.mozilla.org/2019/05/technical-details-on-the-recent-firefox-add-on-outage/
    read: nearly whole
    copy: archive
  - what: The publisher’s follow-up of 12 July 2019
    url: https://hacks.mozilla.org/2019/07/add-ons-outage-post-mortem-result/
    read: whole
    copy: archive
