/** Labels for broken rules that go by what handlers do, because the judge cannot read their entries. */
import type { TraceMessage } from '#contract/verdict/trace.ts';
import { breach, type Breaches } from '#content/words/breach.ts';
import { unfounded, yetAnswers } from '../broken-answers.ts';
import { either, takenOver, withoutKey } from '../broken-calls.ts';
import { callWords } from '../calls.ts';
import type { PaymentMoment } from '../moment.ts';

const calls = ({ scene }: PaymentMoment, call: TraceMessage | undefined): string =>
  call ? `calls ${callWords(scene, call).name}` : 'makes a call';

export const brokenInOwnFormat: Breaches<PaymentMoment> = {
  // The key may well have had another body, but on an earlier day.
  'answers-fit-what-happened': (moment) =>
    moment.event.state.answer === 422
      ? yetAnswers(moment, 'no other body in 24 h,', 'no other body')
      : unfounded(moment),
  'calls-as-agreed'(moment) {
    // A call that does not fit the contract never arrives.
    const call = moment.event.sent?.find(({ arrives }) => !arrives);
    return breach('invalid call', 'with wrong arguments,', calls(moment, call));
  },
  'keys-expire': (moment) => yetAnswers(moment, '24 hours are up, yet', 'key not free'),
  'keys-live-24-hours': () => breach('expired early', 'its key has expired', 'before 24 hours are up'),
  'missing-key-refused': (moment) => withoutKey(moment, calls(moment, moment.event.sent?.[0])),
  'one-failure-does-not-lock': (moment) => yetAnswers(moment, 'nothing in flight, yet', 'still locked'),
  'unavailable-is-503': either('a store call failed, yet', 'call failed'),
  'young-claim-left-alone': (moment) => takenOver(moment, moment.event.at - (moment.other ?? moment).event.at),
};
