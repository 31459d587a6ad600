# An entry of the glossary. concept.ts explains the fields.

name: Quorums and membership
keywords: [majority]

definition: >-
  A quorum is a group large enough to act for the whole, chosen so that groups that must learn from each other share a
  member: two majorities do, and so do a read set and a write set, the copies that each one reaches, if they add up to
  more than the number of copies. The shared member carries knowledge from one decision to the next: in Raft it votes
  only once per term, so two candidates cannot both win. This works only if everyone agrees who the members are, so a
  change of membership is itself a decision.

atWorkWhere: it matters how many nodes must take part, or who counts as a member

goesWrong: >-
  A museum’s alarm is armed or disarmed by any two of three guard posts. Two new posts open in the annexe, and a
  technician adds them to the configuration of the posts one after the other over lunch. For twenty minutes the old
  posts still act as two of three, while the annexe, already on the new list, acts as three of five with the first post
  that was updated. One pair disarms the halls for cleaning; the other three record them as armed. Every group had the
  number it needed. They were counting against different lists, and nothing forced the two groups to share a post.

startWith: quorum-register
pictureFrom: quorum-register
incidents: [pagerduty-2013-04-13, medalla-2020-08-14, github-2018-10-21]

source:
  what: >-
    David Gifford, “Weighted Voting for Replicated Data”; Robert Thomas, “A Majority Consensus Approach to Concurrency
    Control for Multiple Copy Databases”
  where: ACM Symposium on Operating Systems Principles, 1979; ACM Transactions on Database Systems 4(2), 1979

confusedWith:
  - id: partitions
    difference: >-
      A partition decides who can talk to whom; a quorum decides which side may continue. Disagreement on the members
      breaks quorums even over perfect links.
  - id: consensus
    difference: >-
      Overlap is necessary for agreement but not sufficient: two majorities share a member, but rounds and rules decide
      what that member must say.
  - id: failure-models
    difference: >-
      More members survive more independent failures. Adding members doesn’t help against a defect they all share.
