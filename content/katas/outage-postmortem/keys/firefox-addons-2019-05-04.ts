import type { Key } from './key.ts';

export const key: Key = {
  incident: 'firefox-addons-2019-05-04',
  about: { time: 'cause', detector: 'part', consensus: 'no' },
  questions: [
    {
      answer: `None fits the cause. For the length of the outage, “the network is reliable” fits, because many clients are offline and learn
of a fix late, and so does “the network is homogeneous”: versions, settings, proxies and platforms differed, and the fix did not reach
all.`,
      lookFor: [
        'Sees that the cause fits no fallacy.',
        'Names the network is reliable or is homogeneous for how long it took, with a quoted line.',
      ],
    },
    {
      answer: `Assumed: one bad add-on, or one bad signature, at a time. Violated: nearly all signatures depended on one intermediate
certificate, so that one shared thing failed for all at one moment. Every browser decided alone, and all decided the same.`,
      lookFor: [
        'Assumed: single add-ons or signatures are bad.',
        'Violated: one shared certificate, so a correlated failure.',
      ],
    },
    {
      answer: `Yes, it is the cause: a certificate has an absolute expiry date, and it passed. The clients’ clocks were right. Each browser
checks once a day, at a different time, which spread the onset over a day.`,
      lookFor: [
        'Time is the cause: an absolute expiry, not a wrong clock.',
        'The daily check at scattered times explains the gradual onset.',
      ],
    },
    {
      answer: `Beforehand nothing warned of the consequences. According to Mozilla’s follow-up in July, the signing team knew that the
certificate would expire but believed that Firefox did not check the date, and no test ran the browser at a future date. The browser’s
own check can be called correct but unhelpful: it detected an expired signature, as it should, and threw out good add-ons.`,
      lookFor: [
        'Nothing warned that the expiry would disable add-ons: absent, or too slow.',
        'The client’s check was correct but unhelpful.',
      ],
      acceptable: ['“Nobody watched the date”, if argued from the May post: Mozilla ruled that out only in July.'],
    },
    {
      answer: `Not involved. No browser asked another, and none had to: each judged its own add-ons by the same rule and came to the same
verdict.`,
      lookFor: ['Says that neither consensus nor election was involved.'],
    },
    {
      answer: `List everything that expires, set an alarm long before, and test with the clock moved past that date (physical clocks,
failure detectors). Ask what all clients share, and diversify it (failure models). Keep a repair path that works when everything else is
down: the root key was in an offline module that someone had to drive to, and signing, needed to test, was switched off (blast
radius).`,
      lookFor: [
        'Cites physical clocks, with expiry monitoring.',
        'Cites failure models or blast radius, with the shared dependency or the repair path.',
      ],
    },
  ],
  traps: [
    '“The clients’ clocks were wrong”: they were right.',
    '“An attacker, or a revocation”: the certificate expired.',
    '“A server outage”: each browser decided alone.',
    '“Just re-sign everything”: over 15,000 add-ons, some of which users would have had to fetch by hand.',
    '“Everyone was hit at once”: it spread over a day.',
  ],
  quotes: [
    {
      text: 'and of course many clients are offline, so it takes some time for the fix to propagate through the Firefox population',
      tag: 'A',
      illustrates: 'The network is reliable',
    },
    {
      text: 'nearly all add-ons share the same intermediate certificate',
      tag: 'A',
      illustrates: 'Correlated failure; no fallacy',
    },
    {
      text: 'we let one of the certificates used to sign add-ons expire',
      tag: 'A',
      illustrates: 'Expiry, physical clocks; no fallacy',
    },
  ],
  concepts: ['physical-clocks', 'failure-models', 'failure-detectors', 'blast-radius'],
};
