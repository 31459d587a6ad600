import type { Key } from './key.ts';

export const key: Key = {
  incident: 'aws-kinesis-2020-11-25',
  about: { time: 'no', detector: 'part', consensus: 'no' },
  questions: [
    {
      answer: `“Transport cost is zero”: every front-end server keeps an operating system thread for each of the others, so connecting
to all of them grew more expensive with each server added. “Topology doesn’t change” is equally valid: members needed up to an hour to
learn of new ones.`,
      lookFor: [
        'Transport cost is zero, or topology doesn’t change.',
        'Quotes the line on threads per peer, or the one on learning of new members.',
      ],
    },
    {
      answer: `Servers were expected to fail independently. Instead all of them exceeded the same thread limit at about the same time.
They did not crash: they could not finish building their shard maps, and carried on with useless ones. That is a gray failure, and a
correlated one.`,
      lookFor: [
        'Assumed: servers fail independently.',
        'Violated: the same exhaustion everywhere at once, without a crash (gray and correlated).',
      ],
    },
    {
      answer: `Not through clocks. News of a new member spreads slowly, but that is a membership delay, not a clock fault.`,
      lookFor: [
        'Clocks: no.',
        'At most the slow spreading of membership is mentioned, and not called a clock problem.',
      ],
    },
    {
      answer: `Yes, in recovery: servers that start slowly risked being judged unhealthy and being taken out again. That is too aggressive for
a cold start, and one reason why only a few hundred were restarted per hour.`,
      lookFor: ['In recovery, slow starters risked being judged unhealthy: too aggressive for bootstrap.'],
      acceptable: ['“Too slow”, for thread consumption: AWS promised fine-grained alarms on it only afterwards.'],
    },
    {
      answer: `None is reported. Front-end servers keep each other informed of members and shards, which is spreading news, not agreeing: none
of them leads, and none waits for a majority.`,
      lookFor: ['Says that neither consensus nor election is reported.'],
    },
    {
      answer: `Divide the front end into cells, so that one limit stops one cell (blast radius). Alert on thread count (failure detectors). Make
starting cheap, and limit how many start at once (overload). Keep the status page independent of what it reports on (blast radius).`,
      lookFor: [
        'Cites two or more concepts, each with a runbook step.',
        'These include cells, or another way to keep one limit from stopping everything.',
      ],
    },
  ],
  traps: [
    'The wrong year: December 2021 was a different outage in the same region.',
    '“More servers are always safer”: adding servers is what pushed all of them over the limit.',
    '“Memory ran out”: suspected at first, and ruled out at 9:39 AM, when the cause was confirmed.',
  ],
  quotes: [
    {
      text: 'each front-end server creates operating system threads for each of the other servers in the front-end fleet',
      tag: 'A',
      illustrates: 'Transport cost is zero',
    },
    {
      text: 'It takes up to an hour for any existing front-end fleet member to learn of new participants.',
      tag: 'A',
      illustrates: 'Topology doesn’t change',
    },
  ],
  concepts: ['fallacies', 'failure-models', 'failure-detectors', 'overload', 'blast-radius'],
};
