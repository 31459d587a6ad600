# An entry of the glossary. concept.ts explains the fields.

name: Replication and consistency
keywords: [eventual consistency]

definition: >-
  Several copies of the same data, and the rules for what a read of one of them may return. Synchronous copies add
  latency; asynchronous ones lag, so a reader may miss its own write and a failover may lose what was already confirmed.
  A copy repeats mistakes as faithfully as good writes: replication is not backup.

atWorkWhere: >-
  a copy is behind, was promoted without the latest writes, or repeated a mistake that only a backup could undo

goesWrong: >-
  A bookshop lets customers change their delivery address on one database and shows order pages from a copy a few
  seconds behind. A customer corrects the street, sees the old one, corrects it again, and phones. Support reads the
  copy as well and promises to look into it. On the following night a script sets every street to an empty string; the
  copies all apply the change within a second, so failing over is useless. The fix for the first problem is reading your
  own writes from the main copy; for the second, it is a backup that someone has tested.

startWith: quorum-register
pictureFrom: raft-log
incidents: [gitlab-2017-01-31, github-2018-10-21, etcd-2022-04, google-cloud-2025-06-12]

source:
  what: >-
    Jim Gray, Pat Helland, Patrick O’Neil and Dennis Shasha, “The Dangers of Replication and a Solution”; what a reader
    may see, Douglas Terry and others, “Session Guarantees for Weakly Consistent Replicated Data”
  where: ACM SIGMOD Conference, 1996; Conference on Parallel and Distributed Information Systems, 1994

confusedWith:
  - id: partitions
    difference: >-
      Lag is the everyday state of an asynchronous copy, with all links up. A partition is being unable to ask at all.
  - id: vector-clocks
    difference: >-
      A copy that lags has an earlier state of one history. Two copies that were both written to have two histories, and
      it takes vectors to see that.
  - id: leader-election
    difference: >-
      The election decides which copy to promote. How much the promoted copy is missing was settled long before, by how
      it is replicated.
