# Learners read this before they answer. ../incident.ts explains the fields.

title: v3.5 data inconsistency postmortem
publisher: The etcd project
url: https://github.com/etcd-io/etcd/blob/main/Documentation/postmortems/v3.5-data-inconsistency.md

otherUrls:
  - https://raw.githubusercontent.com/etcd-io/etcd/main/Documentation/postmortems/v3.5-data-inconsistency.md

published: 20 April 2022

duration: >-
  no outage: a defect that was shipped for about ten months

began: 2021-06-16

summary: |-
  etcd is a store for small amounts of critical data. Version 3.5.0, released on 16 June 2021, shipped with a defect. There was
  no outage in the usual sense. The postmortem is dated 20 April 2022, and on 24 April version 3.5.3 removed the defect, about ten months
  after it had been shipped. The authors know of no damage in production. The postmortem is in the project’s own repository, with a table
  of dates.

sources:
  - what: The postmortem, in the project’s own repository
    url: https://github.com/etcd-io/etcd/blob/main/Documentation/postmortems/v3.5-data-inconsistency.md
    read: whole
    copy: publisher

labels:
  - The postmortem’s own table misprints one date in 2022 as 2021.
