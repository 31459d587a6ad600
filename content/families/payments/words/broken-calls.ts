/** Labels for broken rules about the calls that a request may make to the store and the processor, and when. */
import { inLine } from '#content/words/reading.ts';
import { breach, type Breach, type Breaches } from '#content/words/telling.ts';
import { duration } from '#content/words/time.ts';
import { answerInWords } from './calls.ts';
import { figure, inMoney, sumInMoney } from './money.ts';
import { chargeAsked, chargesInWords, letterOf, orderedBy, type PaymentMoment } from './scene.ts';

/** "without a claim, charges 19.99 EUR". */
export const yetCharges = ({ event }: PaymentMoment, fact: string, brief: string): Breach =>
  breach(brief, fact, chargesInWords(event));

/** For a rule that either a charge or an answer can break. */
export const either =
  (fact: string, brief: string) =>
  (moment: PaymentMoment): Breach => {
    const { answer, body } = moment.event.state;
    return chargeAsked(moment.event)
      ? yetCharges(moment, fact, brief)
      : breach(brief, fact, `answers ${answerInWords(answer, body)}`);
  };

export const brokenCalls: Breaches<PaymentMoment> = {
  'money-moves-once-per-key': movedAgain,
  'crash-charged-once': movedAgain,
  'unknown-outcome-charged-once': movedAgain,
  'charged-with-a-claim': (moment) => yetCharges(moment, 'without a claim,', 'no claim'),
  'charge-is-what-was-asked': unlikeTheOrder,
  'one-create-at-a-time': (moment) => {
    const { other, event } = moment;
    const whose = !other || other.event.node === event.node ? 'own' : `${letterOf(moment, other.event)}’s`;
    return yetCharges(moment, `${whose} charge pending, yet`, 'also charges');
  },
  'no-reprocessing': (moment) => yetCharges(moment, 'after the final answer,', 'charges again'),
  'other-body-refused': either('the body differs, yet', 'body differs'),
  'left-claim-keeps-its-body': (moment) => {
    const claimed = moment.other && orderedBy(moment.other.event);
    return yetCharges(moment, `claim is for ${claimed ? inMoney(claimed) : 'another'},`, 'not its claim');
  },
  'saved-before-answered': ({ scene, index }) =>
    breach(
      'too late',
      `not awaited: ${scene.writeAt.get(index)?.record === null ? 'key freed' : 'saved'}`,
      'only after the answer',
    ),
};

function unlikeTheOrder({ event }: PaymentMoment): Breach {
  const ordered = orderedBy(event);
  const asked = chargeAsked(event)?.money;
  if (!ordered || !asked || inMoney(ordered) === inMoney(asked)) return breach('another card', 'charges another card');
  if (figure(ordered) === figure(asked))
    return breach('wrong currency', `charges ${inLine(asked.currency, 5)}, not ${ordered.currency}`);
  return breach('wrong amount', `charges ${inMoney(asked)},`, `not the ${figure(ordered)} ordered`);
}

export function movedAgain({ scene, index }: PaymentMoment): Breach | null {
  const move = scene.moveAt.get(index);
  if (!move) return null;
  const all = scene.moves.filter(({ key, event }) => key === move.key && event <= index);
  const money = move.money ? inMoney(move.money) : 'money';
  return breach('paid twice', `${money} again:`, `${sumInMoney(all.flatMap((one) => one.money ?? []))} total`);
}

/** `action` is what the handler does to the store, if the rule breaks there. */
export function withoutKey(moment: PaymentMoment, action: string): Breach {
  if (chargeAsked(moment.event)) return yetCharges(moment, 'without a key,', 'no key');
  const { key, answer } = moment.event.state;
  if (answer === undefined) return breach('no key', 'has no key,', `yet ${action}`);
  return breach(
    key ? 'has a key' : 'no key',
    key ? 'has a key, yet' : 'has no key, yet',
    `answers ${inLine(answer, 8)}`,
  );
}

export function takenOver({ scene, event: { message } }: PaymentMoment, ageMs: number): Breach {
  const by = message ? scene.names.short(message.from) : 'another';
  return breach('taken over', `only ${duration(ageMs)} old,`, `claim taken over by ${by}`);
}
