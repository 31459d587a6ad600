# Learners read this before they answer. ../incident.ts explains the fields.

title: Postmortem of database outage of January 31
publisher: GitLab
url: https://about.gitlab.com/blog/2017/02/10/postmortem-of-database-outage-of-january-31/

otherUrls:
  - https://about.gitlab.com/2017/02/10/postmortem-of-database-outage-of-january-31/
  - https://about.gitlab.com/blog/postmortem-of-database-outage-of-january-31/
  - https://about.gitlab.com/2017/02/01/gitlab-dot-com-database-incident/

published: 10 February 2017
duration: about 18 hours; more than 6 hours of changes were lost
began: 2017-01-31

summary: |-
  GitLab.com kept issues, comments, users and the like in PostgreSQL. On the evening of 31 January 2017 (UTC) the database had
  problems from 19:00 onwards, and at about 23:30 data was lost. The service was then down for about 18 hours; recovery ended at about
  18:00 the next day. Changes made between 17:20 and 00:00 were never recovered, which affected about 5,000 projects, 5,000 comments
  and 700 new users. Git repositories were not lost.

sources:
  - what: The publisher’s postmortem, in an early revision
    url: https://about.gitlab.com/blog/2017/02/10/postmortem-of-database-outage-of-january-31/
    read: whole
    copy: archive
