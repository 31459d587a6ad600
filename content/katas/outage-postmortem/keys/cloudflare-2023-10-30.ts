import type { Key } from './key.ts';

export const key: Key = {
  incident: 'cloudflare-2023-10-30',
  about: { time: 'no', detector: 'part', consensus: 'no' },
  questions: [
    {
      answer: `No fallacy fits cleanly. The closest are “topology doesn’t change”, because traffic was sent to a build that ran nowhere in
production, and “there is one administrator”, because the tool was built for one tenant and mixed up the builds of two environments.`,
      lookFor: [
        'Names the closest fallacy and admits that the fit is not clean, or argues why it is.',
        'Quotes a line that shows it.',
      ],
    },
    {
      answer: `The design assumed that a bad build is visible and can be rolled back. Both failed. The deployment tool gave a plausible wrong
answer, a staging build in a list of production builds. And recovery shared the fault’s fate: rolling back went through the same tool,
and through Access, which needs the very store that was down.`,
      lookFor: [
        'Assumed: a bad build is visible and reversible.',
        'Violated: a wrong answer that looks right, from the deployment tool.',
        'Violated: the means of recovery depended on what had failed.',
      ],
    },
    {
      answer: `Not involved. Nothing in the report depends on clocks, on expiry or on the order of events; its times of day say only how long
people were kept from acting.`,
      lookFor: ['Says that time was not involved, with a reason rather than a bare no.'],
    },
    {
      answer: `Correct but unhelpful. Alerts fired immediately, but the rollback at 19:54 made things worse. Engineers then needed about
21 minutes to switch the route by hand, because their usual tools needed the store.`,
      lookFor: [
        'Detection was immediate.',
        'It did not help: about 21 minutes passed between the failed rollback and the manual fix, and why.',
      ],
    },
    {
      answer: `Not involved. No leader was lost or elected, and nothing had to be agreed on: one tool gave one wrong answer, and traffic
followed it.`,
      lookFor: ['Says that neither consensus nor election was involved.'],
    },
    {
      answer: `Keep rollback independent of what may fail, and rehearse it with the store down (blast radius). Expect wrong answers and not
only missing ones, and check what a deployment is about to point to (failure models). Make every alert actionable (failure detectors).`,
      lookFor: [
        'Cites two or more concepts, each with a runbook step.',
        'One of them covers keeping recovery independent of what it recovers.',
      ],
    },
  ],
  traps: [
    '“401 means a breach”: it was the response from a build that wasn’t authorised to run in production.',
    '“A network partition”: every message arrived, at the wrong place.',
    '“Local caches saved it”: products failed whether or not they held a value in a local cache.',
    'Confusing it with the incident of 2 November 2023.',
  ],
  quotes: [
    { text: 'effectively black-holing traffic', tag: 'A', illustrates: 'Topology doesn’t change' },
    {
      text: 'The current design assumes a single-tenant model.',
      tag: 'A',
      illustrates: 'There is one administrator',
    },
  ],
  concepts: ['failure-models', 'failure-detectors', 'blast-radius'],
};
