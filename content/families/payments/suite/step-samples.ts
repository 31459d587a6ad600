/** What a passed step shows, on every store. A step without schedules shows its check. */
import type { StepSample } from '#grader/kit/stages.ts';
import { at0, request, type Schedule } from '../world/schedule.ts';
import {
  chargeFails,
  duplicate,
  first,
  newPayment,
  nextDay,
  retry,
  schedule,
  soon,
  storeFails,
} from './schedules/building-blocks.ts';

const shown = (...parts: Parameters<typeof schedule>): StepSample<Schedule> => ({ schedules: [schedule(...parts)] });

export const samples: Partial<Record<string, StepSample<Schedule>[]>> = {
  'one-payment': [shown([first])],
  retries: [
    shown([request(at0, { key: null }), retry]),
    shown([request(at0, { lost: true }), retry]),
    shown([first, newPayment(soon)]),
  ],
  duplicates: [shown([first, duplicate])],
  failures: [
    {},
    shown([first, retry], [chargeFails(0, 0, 'CHARGE_TIMEOUT', true)]),
    shown([first, retry], [storeFails(0, 0)]),
    // Only a real store has this step. The lesson's claim follows a lookup.
    shown([first, retry], [storeFails(0, 1, 'unheard')]),
  ],
  handler: [shown([first, nextDay])],
};
