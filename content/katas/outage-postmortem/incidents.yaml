# Every incident that a learner may choose, with those on the module’s own list first. To add one, read the publisher’s
# page or a full copy, write a file of its name in incidents/ and another in keys/, and list it here. This kata’s tests
# then check that the summary reveals no answers and that the key quotes only the publisher.

- github-2018-10-21
- cloudflare-2023-10-30
- cloudflare-2023-11-02
- aws-2021-12-07
- aws-kinesis-2020-11-25
- aws-s3-2017-02-28
- gitlab-2017-01-31
- stripe-2019-07-10
- cloudflare-1111-2023-10-04
- cloudflare-leap-2017-01-01
- firefox-addons-2019-05-04
- medalla-2020-08-14
- cloudflare-2020-11-02
- roblox-2021-10-28
- etcd-2022-04
- pagerduty-2013-04-13
- github-2012-12-22
- aws-dynamodb-2025-10-19
- facebook-2021-10-04
- cloudflare-2025-11-18
- google-cloud-2025-06-12
