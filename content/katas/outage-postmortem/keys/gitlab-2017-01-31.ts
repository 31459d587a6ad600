import type { Key } from './key.ts';

export const key: Key = {
  incident: 'gitlab-2017-01-31',
  about: { time: 'no', detector: 'part', consensus: 'no' },
  questions: [
    {
      answer: `None fits cleanly; what counts is the argument. “The network is homogeneous”, by analogy: the backup tool was a different
version from the database. “The network is reliable”: the emails that reported failing backups were rejected in transit. “Bandwidth is
infinite”: the restore crawled over slow disks.`,
      lookFor: [
        'Argues for one of: the network is homogeneous, is reliable, or bandwidth is infinite.',
        'Quotes a line that shows it.',
      ],
      acceptable: ['“None”, if the answer says why none of the closest candidates fits.'],
    },
    {
      answer: `Assumed: the crash of one server, with a hot standby beside it and several kinds of backup behind both. Violated twice: an
operator’s mistake struck the main server while the standby was wiped, and the backups were absent without anyone knowing. The bucket
was empty, disk snapshots had not been switched on for the database servers, and failure emails did not arrive.`,
      lookFor: [
        'Assumed: one server crashes, and the standby or a backup helps.',
        'Violated: an operator’s error, while the standby was gone.',
        'Violated: backups that had silently failed.',
      ],
    },
    {
      answer: `Not as a cause. Times appear as the age of backups, which says how much was lost, and as the hours of a restore, which depend
on disks.`,
      lookFor: ['Says that time was not a cause, with a reason.'],
    },
    {
      answer: `Yes, in that one was effectively absent: nobody was told that backups failed. And a copying tool that normally waits silently
was thought to have hung, which led to the wrong step.`,
      lookFor: ['The alarm for failing backups was in effect absent.', 'Normal silence was mistaken for a failure.'],
    },
    {
      answer: `Not involved. No server was elected or promoted: there was one main server by configuration, and people acted on both by hand.`,
      lookFor: ['Says that neither consensus nor election was involved, and blames no failover.'],
    },
    {
      answer: `Restore backups regularly, and alarm when one is missing rather than when one complains (failure detectors, replication: a live
copy is not a backup). Make it hard to mistake one server for another, and slow to delete (blast radius). Count operators and silent
failures among what may go wrong (failure models).`,
      lookFor: [
        'Cites two or more concepts, each with a runbook step.',
        'Distinguishes replication from backup, or calls for tested restores.',
      ],
    },
  ],
  traps: [
    '“Replication is backup”: a standby repeats a deletion, or is itself being rebuilt.',
    '“Repositories were lost”: only database contents were.',
    '“Nothing survived”: the snapshot of 17:20, made by hand for another purpose, did.',
    '“A bad failover”: there was none.',
  ],
  quotes: [
    {
      text: 'using pg_dump 9.2, while our database is running PostgreSQL 9.6',
      tag: 'A',
      illustrates: 'The network is homogeneous, by analogy',
    },
  ],
  concepts: ['failure-models', 'failure-detectors', 'replication', 'blast-radius'],
};
