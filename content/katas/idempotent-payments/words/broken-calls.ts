/** Labels for broken rules about the calls that a request may make to the store and the processor, and when. */
import { breach, type Breach, type Breaches } from '../../../words/breach.ts';
import { duration } from '../../../words/moment.ts';
import { inLine, member, numberIn, textIn } from '../../../words/reading.ts';
import { spelt } from '../../../words/spelling.ts';
import { answerInWords, isRequest, nameInWords } from './calls.ts';
import { chargeAsked, chargesInWords, letterOf, orderedBy, type PaymentMoment } from './moment.ts';
import { figure, inMoney, sumInMoney } from './money.ts';
import { living } from './records.ts';

/** "without a claim, charges 19.99 EUR". */
const yetCharges = ({ event }: PaymentMoment, fact: string, brief: string): Breach =>
  breach(brief, fact, chargesInWords(event));

/** For a rule that either a charge or an answer can break. */
const either =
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
  'unavailable-is-503': either('store unavailable, yet', 'store down'),
  'left-claim-keeps-its-body': (moment) => {
    const claimed = moment.other && orderedBy(moment.other.event);
    return yetCharges(moment, `claim is for ${claimed ? inMoney(claimed) : 'another'},`, 'not its claim');
  },
  'missing-key-refused': withoutKey,
  'keys-live-24-hours': ({ scene, event }) =>
    [...scene.writeAt.values()].every(({ record }) => living(record, event.at))
      ? breach('expires early', 'its key will expire', 'before 24 hours are up')
      : breach('key forgotten', 'its key is forgotten', 'before 24 hours are up'),
  'young-claim-left-alone': (moment) => {
    const by = moment.event.message ? moment.scene.names.short(moment.event.message.from) : 'another';
    return breach('taken over', `only ${duration(ageOfClaim(moment))} old,`, `claim taken over by ${by}`);
  },
  'completed-is-terminal': overwritten,
  'saved-before-answered': ({ event }) =>
    breach(
      'too late',
      `not awaited: ${event.message?.type === 'delete' ? 'key freed' : 'saved'}`,
      'only after the answer',
    ),
  'no-claim-left-behind': claimStays,
  'calls-as-agreed': malformed,
};

function unlikeTheOrder({ event }: PaymentMoment): Breach {
  const [ordered, asked] = [orderedBy(event), chargeAsked(event)?.money];
  if (!ordered || !asked || inMoney(ordered) === inMoney(asked)) return breach('another card', 'charges another card');
  if (figure(ordered) === figure(asked))
    return breach('wrong currency', `charges ${inLine(asked.currency, 5)}, not ${ordered.currency}`);
  return breach('wrong amount', `charges ${inMoney(asked)},`, `not the ${figure(ordered)} ordered`);
}

function movedAgain({ scene, index }: PaymentMoment): Breach | null {
  const move = scene.moveAt.get(index);
  if (!move) return null;
  const all = scene.moves.filter(({ key, event }) => key === move.key && event <= index);
  const money = move.money ? inMoney(move.money) : 'money';
  return breach('paid twice', `${money} again:`, `${sumInMoney(all.flatMap((one) => one.money ?? []))} total`);
}

function claimStays(moment: PaymentMoment): Breach {
  const { message } = moment.event;
  if (!message) return either('keeps its claim, yet', 'claim stays')(moment);
  return message.type === 'insert'
    ? breach('too late', 'not awaited: claimed', 'only after the answer')
    : breach('not stored', 'answer not stored,', 'so the claim stays');
}

function withoutKey(moment: PaymentMoment): Breach {
  if (chargeAsked(moment.event)) return yetCharges(moment, 'without a key,', 'no key');
  const { key, answer } = moment.event.state;
  if (answer === undefined) return breach('no key', 'has no key,', 'yet inserts a claim');
  return breach(
    key ? 'has a key' : 'no key',
    key ? 'has a key, yet' : 'has no key, yet',
    `answers ${inLine(answer, 8)}`,
  );
}

/** A completed record was deleted, reopened or replaced, or was marked completed too early. */
function overwritten(moment: PaymentMoment): Breach | null {
  const { scene, index, event } = moment;
  if (isRequest(scene.trace.lanes?.[event.node])) return yetCharges(moment, 'record says completed,', 'charges late');
  const write = scene.writeAt.get(index);
  if (!write || !event.message) return null;
  const by = scene.names.short(event.message.from);
  if (!write.record) return breach('deleted', 'completed record', `deleted by ${by}`);
  if (write.record.status !== 'completed') return breach('reopened', 'completed record', `reopened by ${by}`);
  return breach(
    'overwritten',
    `${write.before?.response ?? 'record'} overwritten`,
    `by ${by} with ${write.record.response ?? 'nothing'}`,
  );
}

/** Names the argument that breaks the contract. */
function malformed({ scene: { trace }, event }: PaymentMoment): Breach {
  const call = event.sent?.at(-1);
  const calls = `calls ${call ? nameInWords(trace, call) : 'a call'}`;
  const created = numberIn(member(call?.body, 'record'), 'createdAt');
  const isCreate = call?.type === 'create';
  if (isCreate && textIn(call?.body, 'cardToken') === null)
    return breach(`no ${spelt(trace, 'cardToken')}`, `without a ${spelt(trace, 'cardToken')},`, calls);
  if (!isCreate && !textIn(call?.body, 'key')) return breach('empty key', 'with an empty key,', calls);
  return breach(
    'invalid call',
    created === null ? 'with wrong arguments,' : `with a wrong ${spelt(trace, 'createdAt')},`,
    calls,
  );
}

/** Uses the times that the handlers wrote into the record, if the call says which claim it expects. */
function ageOfClaim({ event, other }: PaymentMoment): number {
  const { body } = event.message ?? {};
  const [written, expected] = ['record', 'options'].map((part) => numberIn(member(body, part), 'createdAt'));
  if (typeof written === 'number' && typeof expected === 'number' && written >= expected) return written - expected;
  return other ? event.at - other.event.at : 0;
}
