import type { Key } from './key.ts';

export const key: Key = {
  incident: 'facebook-2021-10-04',
  about: { time: 'no', detector: 'cause', consensus: 'no' },
  questions: [
    {
      answer: `“The network is reliable”: the backbone was assumed to be available, and so was a way in to repair it. Normal access and
emergency access were both down.`,
      lookFor: ['The network is reliable.', 'Quotes a line that shows it.'],
      acceptable: [
        '“Topology doesn’t change”, because every backbone link went down at once.',
        '“There is one administrator”, because the tool that should have refused the command had a bug.',
      ],
    },
    {
      answer: `Assumed: one site at a time loses the backbone. What happened: all lost it at once, through one command that the audit tool
should have refused. Drills had covered the loss of a region, but never the whole backbone.`,
      lookFor: ['Assumed: one site, or one region, at a time is cut off.', 'Violated: all at once, by one command.'],
    },
    {
      answer: `Not involved. How long engineers needed to get into the data centres and how gradually load returned are durations, and
neither a clock nor an order of events caused either.`,
      lookFor: ['Says that time was not involved, with a reason.'],
    },
    {
      answer: `Yes, correct but unhelpful. A small edge site that cannot reach the data centres takes that as a sign that its own link is bad,
and withdraws its routes. Each judged correctly and acted alone; together they took the names off the internet while the DNS servers
were running. What was missing was a limit on how many may withdraw.`,
      lookFor: [
        'The edge sites’ own check withdrew their routes: a detector.',
        'Correct but unhelpful: right for one site, harmful for all at once.',
      ],
      acceptable: ['“Too aggressive”, with the reason that nothing limited how many may withdraw.'],
    },
    {
      answer: `None is reported. Each edge site decided on its own to withdraw its routes, without asking any other, which is part of the
trouble.`,
      lookFor: ['Says that neither consensus nor election is reported.'],
    },
    {
      answer: `Limit what one command may take down, and how many sites may withdraw at once (blast radius, failure detectors). Keep a way in
that needs neither the backbone nor DNS (blast radius). Rehearse the loss of everything, not of one region (failure models). Bring load
back gradually onto cold caches (overload).`,
      lookFor: [
        'Cites two or more concepts, each with a runbook step.',
        'One of them covers emergency access, or limiting what can fail together.',
      ],
    },
  ],
  traps: [
    '“BGP was the cause”, or “DNS was”: both are consequences.',
    '“The DNS servers crashed”: they were running but unreachable.',
    '“An attack”: the report describes a command issued during routine maintenance.',
    'Quoting a number of hours: the text gives none.',
    '“Security was to blame”: the author defends hardened sites, although they slowed the repair.',
  ],
  quotes: [
    {
      text: 'Our primary and out-of-band network access was down',
      tag: 'A',
      illustrates: 'The network is reliable',
    },
    {
      text: 'a bug in that audit tool prevented it from properly stopping the command',
      tag: 'A',
      illustrates: 'There is one administrator',
    },
    {
      text: 'our DNS servers became unreachable even though they were still operational',
      tag: 'A',
      illustrates: 'Failure detectors; no fallacy',
    },
  ],
  concepts: ['failure-models', 'failure-detectors', 'overload', 'blast-radius'],
};
