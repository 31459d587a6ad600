# Learners read this before they answer. ../incident.ts explains the fields.

title: Summary of the Amazon Kinesis Event in the Northern Virginia (US-EAST-1) Region
publisher: Amazon Web Services
url: https://aws.amazon.com/message/11201/
published: late November 2020
duration: about 17 hours
began: 2020-11-25

summary: |-
  Kinesis ingests streams of records for customers and for other AWS services. From 5:15 AM PST on 25 November 2020 Kinesis
  failed in Northern Virginia, and Cognito, CloudWatch, Lambda and EventBridge were affected with it. From 10:07 AM service came back
  gradually, which took the rest of the day. Kinesis was fully restored at 10:23 PM, about 17 hours after the trouble started.

sources:
  - what: The publisher’s summary
    url: https://aws.amazon.com/message/11201/
    read: whole
    copy: archive

labels:
  - “The AWS outage in us-east-1” often means 7 December 2021, a year later. This one is “the Kinesis one”.
