/** What a passed step shows, in the order of steps.md. */
import {
  type ElectionSamples,
  handingOver,
  nthDeed,
  outlasting,
  shown,
  stoppingMidCall,
} from '#content/families/election/suite/step-samples.ts';
import { nthEvent } from '#grader/kit/step-sample.ts';

const renewed = nthEvent(2, ({ message }) => (message?.body as { name: string })?.name === 'leaseKeepAlive');

export const samples: ElectionSamples = {
  leader: [shown({ starts: [0, 0] }, nthDeed(1, 'lead')), shown({ lastsMs: 3_000 }, renewed)],
  'hand-over': handingOver,
  departures: [stoppingMidCall],
  outages: outlasting,
};
