/** Labels for broken rules about the answer that a client gets. */
import { inLine, textIn } from '#content/words/reading.ts';
import { spelt } from '#content/words/spelling.ts';
import { breach, type Breach, type Breaches } from '#content/words/telling.ts';
import { minuteMs } from '#contract/time-units.ts';
import { yetCharges } from './broken-calls.ts';
import { answerInWords, isError, resultOf } from './calls.ts';
import { inMoney } from './money.ts';
import { chargeAsked, chargesInWords, letterOf, orderedBy, type PaymentMoment } from './scene.ts';

const answered = ({ event: { state } }: PaymentMoment): string => answerInWords(state.answer, state.body);

/** "nothing in flight, yet answers 409". */
export const yetAnswers = (moment: PaymentMoment, fact: string, brief: string): Breach =>
  breach(brief, fact, `answers ${answered(moment)}`);

const otherLetter = (moment: PaymentMoment): string =>
  moment.other ? letterOf(moment, moment.other.event) : 'another';

/** The answer differs from an earlier one for the same key, or from the stored one. */
export function unlikeBefore(moment: PaymentMoment): Breach {
  const { event, other, scene, index } = moment;
  const isAnswer = other !== null && 'answer' in other.event.state;
  const stored = scene.writes.findLast(({ event, record }) => event < index && record?.response);
  const before = isAnswer ? answerInWords(other.event.state.answer, other.event.state.body) : stored?.record?.response;
  if (!before || before === answered(moment))
    return breach(
      'answer differs',
      `differs from ${isAnswer ? `${letterOf(moment, other.event)}’s` : 'before'}:`,
      `${answered(moment)}, other body`,
    );
  if (isAnswer && other.event.state.answer === event.state.answer && textIn(event.state.body, 'id') === null)
    return breach(
      'id missing',
      `answers ${answered(moment)} without`,
      `${inLine(textIn(other.event.state.body, 'id') ?? 'the id', 10)}, unlike ${letterOf(moment, other.event)}`,
    );
  const whose = isAnswer ? `unlike ${letterOf(moment, other.event)}’s` : 'store has';
  return yetAnswers(moment, `${whose} ${before},`, `not ${before}`);
}

/** The status implies something that did not happen. */
export function unfounded(moment: PaymentMoment): Breach {
  const { answer } = moment.event.state;
  if (answer === 402) return yetAnswers(moment, 'it was not declined, yet', 'not declined');
  if (answer === 409) return yetAnswers(moment, 'nothing in flight, yet', 'none in flight');
  if (answer === 422) return yetAnswers(moment, 'the same body, yet', 'same body');
  return yetAnswers(moment, 'nothing has failed, yet', 'nothing failed');
}

/** A 2xx has to name the charge that was made for this very request. */
function noSuchCharge(moment: PaymentMoment): Breach {
  const { event, scene } = moment;
  const id = textIn(event.state.body, 'id');
  if (id === null) return yetAnswers(moment, 'without a charge id,', 'no charge id');
  const move = scene.moves.find(({ charge }) => charge === id);
  const ordered = orderedBy(event);
  if (move && move.key !== event.state.key) return paidFor(moment, move.by);
  if (move?.money && ordered && inMoney(move.money) !== inMoney(ordered))
    return yetAnswers(moment, `${inMoney(move.money)} moved, yet`, 'wrong amount');
  if (move) return yetAnswers(moment, 'another card paid, yet', 'another card');
  return yetAnswers(moment, 'there is no such charge,', 'no such charge');
}

const paidFor = (moment: PaymentMoment, letter: string): Breach =>
  yetAnswers(moment, `with ${letter}’s charge,`, `${letter}’s charge`);

const endings: Readonly<Record<string, [fact: string, brief: string]>> = {
  CARD_DECLINED: ['card was declined, yet', 'card declined'],
  CHARGE_TIMEOUT: ['charge timed out, yet', 'timed out'],
};

/** The answer does not reflect how the request's own charge ended. */
function despiteCharge(moment: PaymentMoment): Breach {
  const { event, scene, index } = moment;
  const earlier = scene.trace.events.slice(0, index).filter(({ node }) => node === event.node);
  const ended = earlier.findLast(({ kind, message }) => kind === 'receive' && message?.from === scene.processor);
  if (!ended?.message) {
    const isPending = earlier.some((one) => chargeAsked(one));
    return isPending
      ? yetAnswers(moment, 'charge pending, yet', 'charge pending')
      : yetAnswers(moment, 'its key is free, yet', 'key is free');
  }
  const result = resultOf(ended.message);
  if (isError(ended.message))
    return yetAnswers(moment, ...(endings[result] ?? ['its charge failed, yet', 'charge failed']));
  if (textIn(event.state.body, 'id')) return yetAnswers(moment, 'instead of 200 or 201,', 'wrong status');
  return yetAnswers(moment, `${result} was charged, yet`, 'was charged');
}

function afterDeclined(moment: PaymentMoment): Breach {
  if (chargeAsked(moment.event)) return breach('charges again', 'after a declined card,', chargesInWords(moment.event));
  return moment.other && 'answer' in moment.other.event.state ? unlikeBefore(moment) : despiteCharge(moment);
}

export const brokenAnswers: Breaches<PaymentMoment> = {
  'answer-names-a-charge': noSuchCharge,
  'answers-well-formed': (moment) =>
    typeof moment.event.state.answer === 'string'
      ? breach('unreadable', 'an unreadable answer')
      : yetAnswers(moment, 'not in the contract:', 'wrong status'),
  'different-keys-are-different-payments': (moment) =>
    moment.event.state.answer === 200 || moment.event.state.answer === 201
      ? paidFor(moment, otherLetter(moment))
      : yetAnswers(moment, `its key is not ${otherLetter(moment)}’s, yet`, 'keys collide'),
  'every-request-answered': ({ event, other }) =>
    breach(
      'no answer',
      'no answer',
      ...(other ? [`for ${Math.round((event.at - other.event.at) / minuteMs)} minutes`] : []),
    ),
  'first-body-not-locked-out': (moment) => yetAnswers(moment, 'this body has paid, yet', 'locked out'),
  'first-request-is-charged': despiteCharge,
  'processor-failure-is-5xx': despiteCharge,
  'declined-is-final': afterDeclined,
  'headers-do-not-matter': (moment) => yetAnswers(moment, 'only headers differ, yet', 'same body'),
  'member-order-does-not-matter': (moment) => yetAnswers(moment, 'the same fields, yet', 'same body'),
  'same-body-is-the-same-request': (moment) => yetAnswers(moment, 'identical body, yet', 'same body'),
  'in-flight-duplicate-refused-or-waits': (moment) =>
    moment.other && 'answer' in moment.other.event.state
      ? unlikeBefore(moment)
      : yetAnswers(moment, `overlaps with ${otherLetter(moment)}, yet`, `overlaps ${otherLetter(moment)}`),
  'replay-repeats-the-answer': unlikeBefore,
  'transient-failure-stored-or-released': unlikeBefore,
  'never-rejects': ({ scene: { trace } }) =>
    breach(spelt(trace, 'rejects'), spelt(trace, 'rejects'), 'instead of answering'),
  'stale-claim-recovered': (moment) =>
    chargeAsked(moment.event)
      ? yetCharges(moment, 'after the final answer,', 'charges again')
      : yetAnswers(moment, 'claim abandoned, yet', 'stale claim'),
};
