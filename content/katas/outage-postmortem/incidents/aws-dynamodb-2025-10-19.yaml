# Learners read this before they answer. ../incident.ts explains the fields.

title: Summary of the Amazon DynamoDB Service Disruption in the Northern Virginia (US-EAST-1) Region
publisher: Amazon Web Services
url: https://aws.amazon.com/message/101925/
published: by 23 October 2025
duration: 14 hours and 32 minutes; DynamoDB itself, 2 hours and 52 minutes
began: 2025-10-19

summary: |-
  DynamoDB is an AWS database service. From 11:48 PM PDT on 19 October 2025 applications in Northern Virginia had trouble with
  it, and later with other services. The publisher’s summary describes three distinct periods of impact on customers’ applications.
  DynamoDB itself was back by 2:40 AM, after 2 hours and 52 minutes. The last of the three periods ended at 2:09 PM on 20
  October. AWS puts the end of the event at 2:20 PM that day, 14 hours and 32 minutes after it started, but some Redshift clusters were
  not back until 4:05 AM on 21 October.

sources:
  - what: The publisher’s summary
    url: https://aws.amazon.com/message/101925/
    read: whole
    copy: archive
