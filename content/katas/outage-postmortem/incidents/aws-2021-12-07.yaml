# Learners read this before they answer. ../incident.ts explains the fields.

title: Summary of the AWS Service Event in the Northern Virginia (US-EAST-1) Region
publisher: Amazon Web Services
url: https://aws.amazon.com/message/12721/
published: 10 December 2021
duration: 6 hours and 52 minutes; some services took hours longer
began: 2021-12-07

summary: |-
  From 7:30 AM PST on 7 December 2021 AWS had problems in Northern Virginia (US-EAST-1). Many of the tools for managing
  customer resources failed or were slow, including the EC2 API, the console and changes to Route 53. Virtual machines that were already
  running kept running. Initial mitigations, in place by 9:28 AM, did not end it. At 2:22 PM, after 6 hours and 52 minutes, the underlying
  fault was over, but several services took hours longer: EventBridge, for example, delivered events late until 6:40 PM. The summary is
  dated 10 December.

sources:
  - what: The publisher’s summary
    url: https://aws.amazon.com/message/12721/
    read: whole
    copy: archive

labels:
  - >-
    “The Kinesis one” is from another year: that was 25 November 2020, in the same region.
