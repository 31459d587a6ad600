import type { Key } from './key.ts';

export const key: Key = {
  incident: 'stripe-2019-07-10',
  about: { time: 'no', detector: 'cause', consensus: 'cause' },
  questions: [
    {
      answer: `None fits cleanly. The closest is “the network is homogeneous”: versions and configurations that had been changed at different
times turned out to be incompatible.`,
      lookFor: [
        'Names the closest fallacy, the network is homogeneous, or argues that none fits.',
        'Quotes a line that shows it.',
      ],
    },
    {
      answer: `In effect crash-stop: a node works, or it is dead and answers no checks. Two nodes did neither. Four days before, they had
stalled, but kept answering checks as healthy. That is a gray failure, and it left the cluster weaker than anyone knew when the primary
failed.`,
      lookFor: [
        'Assumed: nodes work or are visibly dead.',
        'Violated: two nodes stalled for four days and still passed their checks (gray).',
      ],
    },
    {
      answer: `Not involved. The four days and the three months show how long faults lay hidden; no clock and no order of events did harm.`,
      lookFor: ['Says that time was not involved, and doesn’t mistake a long-hidden fault for a clock problem.'],
    },
    {
      answer: `Yes: incomplete. The stalled nodes counted as healthy for four days. The loss of the primary itself was caught within a
minute. The checks asked whether a node answers, not whether it still replicates.`,
      lookFor: [
        'Incomplete, or too slow: four days of false “healthy”.',
        'The loss of the primary was caught quickly, within a minute.',
      ],
    },
    {
      answer: `Yes, and not as designed: after the primary failed at 16:35, a fault in the database kept the cluster from electing another
until all nodes had been restarted at 17:00. The shard had no primary in between.`,
      lookFor: [
        'A leader election was needed and could not succeed: a fault in the database.',
        'It succeeded after all nodes had been restarted.',
      ],
    },
    {
      answer: `Alert on replication metrics that stop arriving (failure detectors). Count stalled nodes as failed (failure models). Test
elections with some members unhealthy (consensus, leader election). Break the circuit to a shard that does not answer, so that it cannot
starve the rest (overload, blast radius). Test a rollback to an older version against today’s configuration (blast radius).`,
      lookFor: [
        'Cites two or more concepts, each with a runbook step.',
        'These include failure detectors or leader election.',
      ],
    },
  ],
  traps: [
    'Naming etcd or Raft: the part of the analysis we read mentions neither.',
    '“Going back to an old version is always safe”: it met a newer configuration and caused the second outage.',
    '“The same bug struck twice”: the second outage had a different cause.',
  ],
  quotes: [
    {
      text: 'continued to respond as healthy to active checks',
      tag: 'P',
      illustrates: 'An incomplete failure detector',
    },
    {
      text: 'two different database bugs and a configuration change interacted in an unforeseen way',
      tag: 'P',
      illustrates: 'The network is homogeneous, as the closest',
    },
  ],
  concepts: ['failure-models', 'failure-detectors', 'consensus', 'leader-election', 'overload', 'blast-radius'],
};
