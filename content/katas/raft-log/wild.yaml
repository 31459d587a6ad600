# Real systems that got Raft’s log wrong. A pass unlocks them. WildMistake, in content/kata-definition/kata.ts,
# explains the fields.

- rules: [commit-own-term]
  what: >-
    LogCabin committed any entry that a quorum had stored, without waiting for one of the leader’s own term, which in
    rare cases could lose data.
  where: LogCabin, issue 44
  url: https://github.com/logcabin/logcabin/issues/44

- rules: [commit-own-term]
  what: >-
    The Raft library under dqlite counted an entry’s copies, but never checked that the entry was from the current term.
  where: canonical/raft, issue 220
  url: https://github.com/canonical/raft/issues/220

- rules: [commit-own-term]
  what: >-
    A new leader in NATS also raised its commit index for entries from earlier terms, which on rare occasions could
    leave servers disagreeing.
  where: NATS, pull request 7955
  url: https://github.com/nats-io/nats-server/pull/7955

- rules: [follower-commits-matched, one-command-per-index]
  what: >-
    In Copycat, a request without entries could make a former leader commit its own old entry, where the new leader had
    committed another.
  where: Copycat, issue 265
  url: https://github.com/atomix/copycat/issues/265

- rules: [follower-commits-matched]
  what: >-
    A NuRaft follower could take the commit index from an empty request, and so commit stale entries that it should have
    rolled back.
  where: NuRaft, pull request 57
  url: https://github.com/eBay/NuRaft/pull/57

- rules: [follower-commits-matched]
  what: >-
    In RabbitMQ’s Raft library, a former leader could adopt the commit index before the end of its log had been checked,
    and apply uncommitted entries.
  where: Ra, pull request 508
  url: https://github.com/rabbitmq/ra/pull/508

- rules: [truncate-only-at-conflict, every-save-safe]
  what: >-
    HashiCorp’s Raft deleted the entries that a request repeated and then wrote them again, so a crash in between could
    have lost them.
  where: hashicorp/raft, pull request 113
  url: https://github.com/hashicorp/raft/pull/113

- rules: [conflict-drops-tail]
  what: >-
    A report on MoFA’s gateway describes a follower that overwrites a conflicting entry, but keeps the old leader’s
    entries after it.
  where: MoFA, issue 1150
  url: https://github.com/mofa-org/mofa/issues/1150

- rules: [reply-names-match, one-command-per-index]
  what: >-
    A RavenDB follower acknowledged its own last entry, even one from another term, so it and its leader could commit
    different entries at one index.
  where: RavenDB, pull request 9330
  url: https://github.com/ravendb/ravendb/pull/9330

- rules: [commit-never-falls]
  what: >-
    A PySyncObj follower took its commit index from each request, so a new leader that knew of fewer commits could lower
    it.
  where: PySyncObj, issue 166
  url: https://github.com/bakwc/PySyncObj/issues/166

- rules: [index-stays-in-log]
  what: >-
    A Little Raft leader backed up on every refusal, even a late one, and panicked when the previous index would have
    been −1.
  where: Little Raft, pull request 18
  url: https://github.com/andreev-io/little-raft/pull/18
