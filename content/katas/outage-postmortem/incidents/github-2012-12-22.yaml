# Learners read this before they answer. ../incident.ts explains the fields.

title: Downtime last Saturday
publisher: GitHub
url: https://github.blog/2012-12-26-downtime-last-saturday/

otherUrls:
  - https://github.com/blog/1364-downtime-last-saturday
  - https://github.blog/news-insights/the-library/downtime-last-saturday/

published: 26 December 2012
duration: recovery alone took more than five hours
began: 2012-12-22

summary: |-
  On Saturday 22 December 2012 GitHub was down. Maintenance planned for that morning caused 20 to 30 minutes of instability,
  which the team contained. The serious trouble began some time after 12:15 PST. Staff kept the whole site in maintenance mode until they
  had finished the recovery, which took more than five hours. Service returned at 20:23 PST. The post, dated 26 December, counts the
  outage among the worst in GitHub’s history.

sources:
  - what: The publisher’s post
    url: https://github.blog/2012-12-26-downtime-last-saturday/
    read: whole
    copy: archive

labels:
  - Not the MySQL outage of September 2012, and not October 2018.
