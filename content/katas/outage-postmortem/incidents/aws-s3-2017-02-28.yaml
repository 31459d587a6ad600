# Learners read this before they answer. ../incident.ts explains the fields.

title: Summary of the Amazon S3 Service Disruption in the Northern Virginia (US-EAST-1) Region
publisher: Amazon Web Services
url: https://aws.amazon.com/message/41926/
published: by 2 March 2017
duration: 4 hours and 17 minutes
began: 2017-02-28

summary: |-
  S3 is the AWS object storage service. The disruption began at 9:37 AM PST on 28 February 2017, while members of its team
  were investigating a billing issue in Northern Virginia. Objects in the region could not be read, listed, written or deleted. Reading,
  listing and deleting were partly restored from 12:26 PM and fully restored at 1:18 PM; writing still failed. It came back at 1:54 PM, 4
  hours and 17 minutes after the disruption started. Some services that use S3 took longer to recover.

sources:
  - what: The publisher’s summary
    url: https://aws.amazon.com/message/41926/
    read: whole
    copy: archive
