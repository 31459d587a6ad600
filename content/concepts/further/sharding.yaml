# A further entry of the glossary. concept.ts explains the fields.

name: Sharding
keywords: [consistent hashing, shards]

definition: >-
  Sharding divides data among nodes, so that each holds and serves only a part. The placement should be even, and should
  change little when nodes join or leave. Consistent hashing achieves both: when an nth node joins, about one key in n
  moves, and only to the new node. During a move, each key must still have exactly one owner.

goesWrong: >-
  A photo service spreads its cache over nine machines, by the remainder of each photo’s number. Before a holiday, an
  engineer adds a tenth to give the cache some room. The divisor changes, and nine photos in ten now belong on a machine
  that has never seen them. Almost every request misses the cache and goes to the archive, which was sized for one
  request in twenty. The site is down for the afternoon. All the photos were still in memory, on the wrong machines.

startWith: sharded-store
pictureFrom: sharded-store
incidents: [aws-kinesis-2020-11-25, stripe-2019-07-10]

source:
  what: >-
    David Karger and others, “Consistent Hashing and Random Trees”
  where: ACM Symposium on Theory of Computing, 1997

confusedWith:
  - id: replication
    difference: >-
      Replication puts the same data on several nodes, to survive failures. Sharding puts different data on each, to
      hold more. Large systems replicate each shard.
  - id: partitions
    difference: >-
      Shards are often called partitions too. A network partition is a fault, and a shard is a design.
