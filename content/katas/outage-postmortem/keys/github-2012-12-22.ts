import type { Key } from './key.ts';

export const key: Key = {
  incident: 'github-2012-12-22',
  about: { time: 'part', detector: 'cause', consensus: 'cause' },
  questions: [
    {
      answer: `“The network is reliable”: pairs of servers judged each other over a network that could pause. “The network is
homogeneous” is equally valid: the upgrade had gone well on similar devices, but not on these.`,
      lookFor: ['The network is reliable, or is homogeneous.', 'Quotes a line that shows the named fallacy.'],
    },
    {
      answer: `Assumed: a partner that is silent is dead, and a link dies together with its heartbeat. Violated: a pause in which both
servers were alive, and a switch whose heartbeat had stopped while its link stayed up a little longer.`,
      lookFor: ['Assumed: silent means dead.', 'Violated: a pause, and a switch that was half dead.'],
    },
    {
      answer: `Clocks were not involved. Delay was: the network froze for about 90 seconds, longer than the file servers waited for a
heartbeat, so they took live partners for dead.`,
      lookFor: ['Clocks: no.', 'Delay: a network pause outlasted the heartbeat timeouts.'],
    },
    {
      answer: `Yes, too aggressive: heartbeats timed out before a pause of some 90 seconds was over, and many file servers ordered their
partners switched off.`,
      lookFor: ['Too aggressive: timeouts shorter than the network pause.'],
    },
    {
      answer: `Yes. In each pair a leader is chosen by heartbeat; the post mentions no quorum or term. Fencing is a message over the
very network that had failed. Some of those orders were never delivered. When the network returned, both servers in some pairs claimed
the active role, and they switched each other off.`,
      lookFor: [
        'Leaders were chosen in pairs, without a quorum or a term.',
        'Fencing went over the failed network, and did not hold.',
      ],
    },
    {
      answer: `Choose leaders with three or more votes, not two (quorums). Number the terms, and let the storage refuse an old leader (leader
election). Wait out pauses as long as the network is known to have (failure detectors, timing models). Suspend failover during switch
maintenance (failure models).`,
      lookFor: [
        'Cites two or more concepts, each with a runbook step.',
        'These include quorums, leader election (fencing) or failure detectors.',
      ],
    },
  ],
  traps: [
    '“STONITH rules out split brain”: not when its orders are lost.',
    '“Two nodes can vote”: once they disagree, neither has a majority.',
    '“Data was lost”: no loss is reported; the hours went into avoiding it.',
    '“The reboot failed”: the freeze came later, when an agent on one switch was stopped for diagnosis and its links stayed up.',
    'Confusing it with September 2012 (MySQL) or October 2018.',
  ],
  quotes: [
    {
      text: 'The remaining switch detects that its peer is no longer connected and begins a failover process',
      tag: 'A',
      illustrates: 'The network is reliable',
    },
    {
      text: 'We had tested this upgrade on a number of similar devices without incident',
      tag: 'A',
      illustrates: 'The network is homogeneous',
    },
  ],
  concepts: ['failure-models', 'timing-models', 'failure-detectors', 'leader-election', 'quorums'],
};
