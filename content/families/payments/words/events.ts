/** Words for the events, messages and broken rules of a payments trace. */
import { capitalised, inLine, textIn } from '#content/words/reading.ts';
import { sentenceIn, spelt } from '#content/words/spelling.ts';
import type { Breaches, EventWords, KataTelling } from '#content/words/telling.ts';
import type { TraceMessage, Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { brokenAnswers } from './broken-answers.ts';
import { brokenCalls } from './broken-calls.ts';
import {
  isRequest,
  paymentMessage,
  answerInWords,
  askInWords,
  actionInWords,
  failureOf,
  isError,
  replyInWords,
  sendsAgain,
  answerInText,
  resultOf,
} from './calls.ts';
import { inMoney, sumInMoney } from './money.ts';
import { orderInWords } from './orders.ts';
import { momentAt, type PaymentMoment, type PaymentsScene } from './scene.ts';
import type { StoreWords } from './store-words.ts';

/** A store's words, with those that need the whole scene. */
export interface StoreTelling extends StoreWords {
  /** Words for an event on its lane. */
  event(scene: PaymentsScene, index: number): EventWords;
  /** Notes below the tables, beyond those that every store has. */
  notes?(scene: PaymentsScene, index: number): string[];
  /** Labels for its own rules, and for shared rules whose label depends on the store. */
  breaches: Breaches<PaymentMoment>;
}

export function paymentsTelling(scene: PaymentsScene<StoreTelling>): KataTelling {
  const { trace, store } = scene;
  const breaches = { ...brokenAnswers, ...brokenCalls, ...store.breaches };
  return {
    event(index: number): EventWords {
      const { node, message } = trace.events[index]!;
      const lane = trace.lanes?.[node];
      if (isRequest(lane)) return requestEvent(scene, index);
      return lane === 'Processor' && message ? processorEvent(scene, index, message) : store.event(scene, index);
    },
    message: (message: TraceMessage) => paymentMessage(scene, message),
    breach: (rule, index) => (Object.hasOwn(breaches, rule) ? breaches[rule]!(momentAt(scene, index)) : null),
  };
}

export function requestEvent(scene: PaymentsScene, index: number): EventWords {
  const event = scene.trace.events[index]!;
  const outcome = callsInWords(scene, event);
  const words = charging(scene, index);
  switch (event.kind) {
    case 'start': {
      const order = orderInWords(scene, index);
      return { action: `Arrives (${order.label.join(' ')})`, outcome, ...order };
    }
    case 'receive':
      return { action: `Receives ${heardInWords(scene, event)}`, outcome, ...words };
    case 'timer':
      if (sendsAgain(event))
        return {
          action: 'Its SDK hears nothing',
          outcome,
          label: ['SDK hears nothing,', 'sends it again'],
          brief: 'resends',
        };
      return { action: 'Wakes up', outcome, ...words };
    case 'crash': {
      const call = spelt(scene.trace, inLine(event.state.waitingFor, 10));
      const returns = `before ${call} returns`;
      return {
        action: 'Its server is killed',
        outcome: returns,
        label: ['server killed', returns.length > 24 ? `during ${call}` : returns],
        brief: 'killed',
      };
    }
    default:
      return 'answer' in event.state ? ends(scene.trace, event) : { action: 'Continues', outcome, ...words };
  }
}

/** The message's label already names the call, so only a cited call or an unsafe charge gets an event label. */
function charging(scene: PaymentsScene, index: number): Pick<EventWords, 'label' | 'brief'> {
  const { trace, unclaimed, cited } = scene;
  const { sent = [] } = trace.events[index]!;
  if (sent.some(({ id }) => unclaimed.has(id))) return { label: ['charges without a claim'], brief: 'no claim' };
  const key = sent.map(({ id }) => scene.unrecognised.get(id)).find(Boolean);
  if (key) return { label: [`${key} downstream key`], brief: `${key} key` };
  const [first] = sent;
  if (!first || !cited.has(index)) return { label: [], brief: '' };
  const call = actionInWords(scene, first);
  return { label: [call], brief: call.split(' ')[0]! };
}

function heardInWords(scene: PaymentsScene, { message }: TraceEvent): string {
  if (!message) return 'an answer';
  return isError(message) ? failureOf(scene, message).label : replyInWords(scene, message);
}

/** "calls create 19.99 EUR without a claim"; empty if it calls nothing. */
function callsInWords(scene: PaymentsScene, { sent = [] }: TraceEvent): string {
  const calls = sent.map((one) => {
    const call = askInWords(scene, one);
    const key = scene.unrecognised.get(one.id);
    if (scene.unclaimed.has(one.id)) return `${call} without a claim`;
    return key ? `${call} with ${key === 'new' ? 'a new' : 'no'} downstream key` : call;
  });
  return calls.length === 0 ? '' : `calls ${calls.join(' and ')}`;
}

function ends(trace: Trace, { state }: TraceEvent): EventWords {
  const { answer, body, lost } = state;
  if (answer === 'rejected') {
    const error = sentenceIn(trace, textIn(state, 'error') ?? 'an error');
    const brief = spelt(trace, 'rejects');
    return { action: capitalised(brief), outcome: inLine(error, 80), label: [`${brief}:`, inLine(error, 24)], brief };
  }
  if (answer === 'none') return { action: 'Times out', outcome: 'no answer', label: ['no answer'], brief: 'no answer' };
  if (typeof answer === 'string')
    return {
      action: 'Answers',
      outcome: inLine(sentenceIn(trace, answer), 120),
      label: ['sends an unreadable', 'response'],
      brief: 'unreadable',
    };
  const words = answerInWords(answer, body);
  const label = [`answers ${words}`, ...(lost === true ? ['but it is lost'] : [])];
  const outcome = lost === true ? 'lost in transit' : body === undefined ? '' : inLine(body, 80);
  return { action: `Answers ${words}`, outcome, label, brief: words };
}

function processorEvent(scene: PaymentsScene, index: number, message: TraceMessage): EventWords {
  const event = scene.trace.events[index]!;
  const words = scene.moveAt.has(index) ? moved(scene, index) : unmoved(scene, event);
  return { action: `Receives ${scene.names.short(message.from)}’s ${askInWords(scene, message)}`, ...words };
}

type Outcome = Omit<EventWords, 'action'>;

function moved(scene: PaymentsScene, index: number): Outcome {
  const { trace, moves, moveAt } = scene;
  const event = trace.events[index]!;
  const { money, key } = moveAt.get(index)!;
  const amount = money ? inMoney(money) : 'money';
  const sofar = moves.filter((one) => one.event <= index && one.key === key);
  const all = sofar.length > 1 ? `${sumInMoney(sofar.flatMap((one) => one.money ?? []))} total` : null;
  const answer = event.sent?.[0];
  const unheard = !answer ? 'reply not received' : isError(answer) ? `but ${failureOf(scene, answer).label}` : null;
  const outcome = [`${amount} charged`, all, answerInText(scene, event)].filter((part) => part !== null).join(', ');
  return { outcome, label: [`${amount} charged`, all ?? unheard].filter((line) => line !== null), brief: amount };
}

/** A failed charge, or a repeated one that the processor recognised. */
function unmoved(scene: PaymentsScene, event: TraceEvent): Outcome {
  const [answer] = event.sent ?? [];
  const outcome = `${answerInText(scene, event)}, no money moved`;
  if (!answer) return { outcome, label: ['no money moved'], brief: 'nothing moved' };
  if (isError(answer))
    return { outcome, label: [failureOf(scene, answer).label], brief: failureOf(scene, answer).brief };
  return { outcome, label: [`${resultOf(answer)} again,`, 'no money moved'], brief: `${resultOf(answer)} again` };
}
