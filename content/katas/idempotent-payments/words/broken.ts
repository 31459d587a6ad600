/** Labels for broken rules about this kata's records and its table of failure modes. */
import { unfounded, yetAnswers } from '#content/families/payments/words/broken-answers.ts';
import { either, takenOver, withoutKey, yetCharges } from '#content/families/payments/words/broken-calls.ts';
import { callWords, isRequest } from '#content/families/payments/words/calls.ts';
import { stillThere } from '#content/families/payments/words/records.ts';
import type { PaymentMoment } from '#content/families/payments/words/scene.ts';
import { member, numberIn, textIn } from '#content/words/reading.ts';
import { spelt } from '#content/words/spelling.ts';
import { breach, type Breach, type Breaches } from '#content/words/telling.ts';

/** The trace does not contain the rows of the submission's own table. */
const unlikeTheTable = (moment: PaymentMoment): Breach =>
  'answer' in moment.event.state
    ? yetAnswers(moment, 'contradicts its table,', 'not as claimed')
    : breach('not as claimed', 'contradicts its table');

export const brokenOnTheTable: Breaches<PaymentMoment> = {
  'answers-fit-what-happened': unfounded,
  'keys-expire': (moment) => yetAnswers(moment, 'its key had expired, yet', 'key expired'),
  'failure-modes-hold': unlikeTheTable,
  'four-failure-modes': unlikeTheTable,
  'unavailable-is-503': either('store unavailable, yet', 'store down'),
  'missing-key-refused': (moment) => withoutKey(moment, 'inserts a claim'),
  'keys-live-24-hours': ({ scene, event }) =>
    scene.writes.every(({ record }) => stillThere(record, event.at))
      ? breach('expires early', 'its key will expire', 'before 24 hours are up')
      : breach('key forgotten', 'its key is forgotten', 'before 24 hours are up'),
  'young-claim-left-alone': (moment) => takenOver(moment, ageOfClaim(moment)),
  'completed-is-terminal': overwritten,
  'no-claim-left-behind': claimStays,
  'calls-as-agreed': malformed,
};

function claimStays(moment: PaymentMoment): Breach {
  const { message } = moment.event;
  if (!message) return either('keeps its claim, yet', 'claim stays')(moment);
  return message.type === 'insert'
    ? breach('too late', 'not awaited: claimed', 'only after the answer')
    : breach('not stored', 'answer not stored,', 'so the claim stays');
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
function malformed({ scene, event }: PaymentMoment): Breach {
  const { trace } = scene;
  const call = event.sent?.at(-1);
  const calls = `calls ${call ? callWords(scene, call).name : 'a call'}`;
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
