/**
 * The words of a store in which handlers choose their own format. They rest on the judge's ledger, which
 * world/trace/own-format-ledger.ts writes.
 */
import { textIn } from '#content/words/reading.ts';
import { spelt } from '#content/words/spelling.ts';
import { breach, type Breaches } from '#content/words/telling.ts';
import type { Trace, TraceMessage } from '#contract/verdict/trace.ts';
import { unfounded, yetAnswers } from '../broken-answers.ts';
import { either, takenOver, withoutKey } from '../broken-calls.ts';
import { effectOf, resultOf, sendsAgain, callWords } from '../calls.ts';
import type { StoreTelling } from '../events.ts';
import { keyInShort } from '../orders.ts';
import type { PaymentMoment } from '../scene.ts';
import type { CallWords } from '../store-words.ts';
import { entryRows, entryWrites } from './entries.ts';
import { storeEvent } from './events.ts';
import { notesAfter, remarksOn } from './notes.ts';

interface Product extends Pick<StoreTelling, 'lane' | 'failures' | 'breaches'> {
  /** A call in the product's own terms, without its key. */
  command: (message: TraceMessage, trace: Trace) => CallWords;
}

export const ownFormatStore = ({ lane, command, failures, breaches }: Product): StoreTelling => ({
  lane,
  call: (trace, message) => inContext(trace, message, command(message, trace)),
  result(trace, answer) {
    const label = spelt(trace, resultOf(answer));
    return { label, brief: label.replace(/^\w+’s /, '') };
  },
  refuses: (trace, answer) => effectOf(trace, answer)?.ledger?.refused === true,
  failures,
  event: storeEvent,
  remarks: remarksOn,
  writes: (trace) => entryWrites(trace, lane),
  unclaimed: ({ events }) =>
    new Set(
      events.flatMap(({ ledger, sent = [] }) =>
        ledger?.unclaimed === true ? sent.filter(({ type }) => type === 'create').map(({ id }) => id) : [],
      ),
    ),
  rows: (_, records) => entryRows(records),
  notes: notesAfter,
  legend: {
    dashed: 'claim',
    thick: 'answer',
    endless: 'never expires',
    expired: 'expired, but still there',
    restart: 'failover',
  },
  breaches: { ...brokenInOwnFormat, ...breaches },
});

/** Marks a second attempt, and names the key if the execution has several. */
function inContext(trace: Trace, { id, body }: TraceMessage, words: CallWords): CallWords {
  const { keys, repeats } = contextOf(trace);
  const key = keys.size > 1 && `on ${keyInShort(textIn(body, 'key'), 24)}`;
  const again = `${words.name} again`;
  return {
    ...words,
    ...(repeats.has(id) && { label: again, listed: again, brief: 'again' }),
    detail: [words.detail, key].filter(Boolean).join(' '),
  };
}

const contexts = new WeakMap<Trace, { keys: ReadonlySet<string>; repeats: ReadonlySet<number> }>();

function contextOf(trace: Trace) {
  if (!contexts.has(trace))
    contexts.set(trace, {
      keys: new Set(trace.events.flatMap(({ message }) => textIn(message?.body, 'key') ?? [])),
      repeats: new Set(trace.events.filter(sendsAgain).flatMap(({ sent }) => sent?.[0]?.id ?? [])),
    });
  return contexts.get(trace)!;
}

const calls = ({ scene }: PaymentMoment, call: TraceMessage | undefined): string =>
  call ? `calls ${callWords(scene, call).name}` : 'makes a call';

/** Labels for broken rules. They go by what handlers do, because the judge cannot read their entries. */
const brokenInOwnFormat: Breaches<PaymentMoment> = {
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
