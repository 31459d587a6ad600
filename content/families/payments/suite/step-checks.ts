/** The schedules that check a lesson's steps on every store. steps.md has the steps' texts. */
import { after, at0, request, type Schedule } from '../world/schedule.ts';
import {
  chargeFails,
  declined,
  first,
  killedAtStore,
  nearlyADay,
  neverCharges,
  newPayment,
  nextDay,
  range,
  retry,
  schedule,
  soon,
  storeFails,
} from './schedules/building-blocks.ts';

export interface PaymentCheck {
  /** The plainest first. None needs a later step. */
  schedules: readonly Schedule[];
  /** The ids of the rules that they must keep. Default: all that its stage demands. */
  rules?: readonly string[];
}

export const refusesAMissingKey: PaymentCheck = {
  schedules: [null, ''].map((key) => schedule([request(at0, { key })])),
  rules: ['missing-key-refused', 'never-rejects', 'answers-well-formed'],
};

export const repeatsTheAnswer: PaymentCheck = {
  schedules: [
    schedule([first, retry]),
    schedule([first, request(soon, { key: 'ORDER-81' })]),
    // The retry overtakes a write that the first request has not awaited.
    schedule([first, request(after(0))], [], [1, 1, 1, 1, 1, 1]),
    schedule([first, request(nearlyADay)]),
  ],
};

export const storesADecline: PaymentCheck = { schedules: [schedule([first, retry], [declined(0)])] };

export const releasesTheKey: PaymentCheck = {
  schedules: [
    schedule([first, retry], neverCharges(0)),
    schedule([first, retry], [chargeFails(0, 0, 'CHARGE_TIMEOUT', true)]),
    // The processor refuses the second body with KEY_REUSED.
    schedule([first, newPayment(soon), retry], [{ kind: 'charges-unheard', until: 1 }]),
  ],
};

/** None of these calls takes effect, so no claim is left to withdraw. */
export const survivesTheStore: PaymentCheck = {
  schedules: [[], neverCharges(0)].flatMap((ending) =>
    range(3).map((nth) => schedule([first, retry], [storeFails(0, nth), ...ending])),
  ),
};

export const letsTheKeyExpire: PaymentCheck = {
  schedules: [
    schedule([first, nextDay, newPayment(soon)]),
    // An expiry that comes in a call of its own may never come.
    ...range(2).map((nth) => schedule([first, nextDay], [killedAtStore(nth)])),
  ],
};
