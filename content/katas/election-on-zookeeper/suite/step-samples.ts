/** What a passed step shows, in the order of steps.md. */
import { stop, trouble } from '#content/families/election/suite/schedules/building-blocks.ts';
import {
  type ElectionSamples,
  handingOver,
  nthDeed,
  outlasting,
  pair,
  shown,
  stoppingMidCall,
} from '#content/families/election/suite/step-samples.ts';

/** The leader leaves while the answer that lists it is on its way to the second node. */
const leavesUnwatched = trouble({ who: 1, call: 'getChildren', kind: 'slow-answer', ms: 100, fault: stop, victim: 0 });

export const samples: ElectionSamples = {
  leader: [
    shown({ fresh: true, patient: false }),
    shown({ starts: pair, patient: false }),
    shown({}, nthDeed(1, 'lead')),
  ],
  'hand-over': handingOver,
  departures: [stoppingMidCall, shown({ starts: pair, troubles: [leavesUnwatched] }, nthDeed(2, 'lead'))],
  outages: outlasting,
};
