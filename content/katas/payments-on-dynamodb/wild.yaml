# Real systems that made this kata’s mistakes on DynamoDB. A pass unlocks them. WildMistake, in
# content/kata-definition/kata.ts, explains the fields.

- rules: [own-write-recognised]
  what: >-
    A user of the AWS SDK for Java saw writes time out, take effect, and then fail their own condition when the client
    repeated them.
  where: AWS SDK for Java, issue 2667
  url: https://github.com/aws/aws-sdk-java/issues/2667

- rules: [own-write-recognised]
  what: >-
    The Kinesis client gave up leases that it had just renewed, because the repeated update no longer met its condition.
  where: Kinesis Client Library, pull request 59
  url: https://github.com/awslabs/amazon-kinesis-client/pull/59

- rules: [no-answer-from-stale-read]
  what: >-
    Machinery decided whether a group of tasks had finished from eventually consistent reads, which could be out of date.
  where: Machinery, pull request 527
  url: https://github.com/RichardKnop/machinery/pull/527

- rules: [keys-expire]
  what: Flask-Session left expiry to the table’s time to live, so it could still load a session days after its end.
  where: Flask-Session, issue 240
  url: https://github.com/pallets-eco/flask-session/issues/240

- rules: [keys-expire]
  what: Teleport’s conditional writes treated an expired item as present for as long as it stayed in the table.
  where: Teleport, pull request 68038
  url: https://github.com/gravitational/teleport/pull/68038

- rules: [every-item-expires]
  what: Sleeper wrote its expiry times in milliseconds, so the table did not delete its old status records.
  where: Sleeper, issue 238
  url: https://github.com/gchq/sleeper/issues/238

- rules: [other-body-refused]
  what: >-
    When Powertools for AWS Lambda began to use the item that comes with a failed condition, it stopped comparing the
    body’s hash.
  where: Powertools for TypeScript, issue 2058
  url: https://github.com/aws-powertools/powertools-lambda-typescript/issues/2058

- rules: [same-body-is-the-same-request]
  what: >-
    Powertools for AWS Lambda dropped the stored hash when it read an item, so even an identical retry counted as
    another body.
  where: Powertools for TypeScript, issue 1499
  url: https://github.com/aws-powertools/powertools-lambda-typescript/issues/1499

- rules: [stale-claim-recovered]
  what: >-
    Powertools for AWS Lambda had no takeover at first, so a function that timed out left a claim that refused its
    retries.
  where: Powertools for Python, issue 1038
  url: https://github.com/aws-powertools/powertools-lambda-python/issues/1038

- rules: [stale-claim-recovered]
  what: >-
    Powertools for AWS Lambda wrote no deadline into a claim made at a function’s last moment, so no retry could take it
    over.
  where: Powertools for Python, issue 4759
  url: https://github.com/aws-powertools/powertools-lambda-python/issues/4759

- rules: [stale-claim-recovered]
  what: >-
    Powertools for AWS Lambda compared one clock reading with both seconds and milliseconds, so abandoned claims went on
    refusing retries.
  where: Powertools for Java, issue 1281
  url: https://github.com/aws-powertools/powertools-lambda-java/issues/1281

- rules: [crash-charged-once]
  what: >-
    A user of Powertools for AWS Lambda found that its takeover after a timeout, by design, can repeat a withdrawal at a
    third party.
  where: Powertools for Python, issue 8049
  url: https://github.com/aws-powertools/powertools-lambda-python/issues/8049
