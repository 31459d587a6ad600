import type { Key } from './key.ts';

export const key: Key = {
  incident: 'aws-s3-2017-02-28',
  about: { time: 'no', detector: 'no', consensus: 'no' },
  questions: [
    {
      answer: `None fits cleanly. The closest is “topology doesn’t change”: a large part of two subsystems was taken out at once, by a tool that
did not ask how much of them would be left.`,
      lookFor: [
        'Names the closest fallacy, topology doesn’t change, or argues that none fits.',
        'Quotes a line that shows it.',
      ],
    },
    {
      answer: `The design assumed that some capacity, even a good deal, may be lost at any time and is replaced without anyone noticing. More
than that was removed, from the same subsystems, all at once. It forced full restarts of the index of all objects, and then of the part that places new ones: a procedure
that had not been rehearsed at that size.`,
      lookFor: [
        'Assumed: the loss of a bounded share of servers.',
        'Violated: far more than that share went at once.',
        'A full restart was needed, and had not been rehearsed at this size.',
      ],
    },
    {
      answer: `Not involved. Restarts took long because there was much to check and load, not because a clock or an order was wrong.`,
      lookFor: ['Says that time was not involved, with a reason.'],
      acceptable: ['That a duration mattered, because the restarts took far longer than expected, while no clock did.'],
    },
    {
      answer: `Not as a cause. The reporting is worth a mention: the status console depended on S3, so until 11:37 AM AWS could post a
banner but could not update the status of individual services.`,
      lookFor: ['No detector caused or prolonged it.', 'Status reporting failed along with what it reported on.'],
    },
    {
      answer: `None is reported. Nothing in the summary says that a majority was lost or a leader elected; whole subsystems were
restarted and checked.`,
      lookFor: ['Says that neither consensus nor election is reported, and claims no lost majority.'],
    },
    {
      answer: `Remove capacity slowly, and never go below a minimum (blast radius). Divide the index into smaller, independent parts, or cells, that restart one
by one, and run the status console from several regions (blast radius). Rehearse the restart; allow for the backlog of waiting requests
(overload). Write down how much may be lost at once (failure models).`,
      lookFor: [
        'Cites two or more concepts, each with a runbook step.',
        'These include a limit on what one command may remove, or cells.',
      ],
    },
  ],
  traps: [
    '“The typo is the root cause”: the tool let a typo take away more than the system could tolerate.',
    '“Data was lost”: no object is reported lost.',
    '“The majority was lost”: no such thing is reported.',
  ],
  quotes: [
    {
      text: 'a larger set of servers was removed than intended',
      tag: 'A',
      illustrates: 'Topology doesn’t change, as the closest',
    },
    {
      text: 'designed to support the removal or failure of significant capacity with little or no customer impact',
      tag: 'A',
      illustrates: 'The failure model that was assumed',
    },
  ],
  concepts: ['failure-models', 'overload', 'blast-radius'],
};
