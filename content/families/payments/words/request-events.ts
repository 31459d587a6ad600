/** Words for a request's events: what its handler receives, and what it does next. */
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { capitalised, inLine, textIn } from '#content/words/reading.ts';
import type { EventWords } from '#content/words/telling.ts';
import { sentenceIn, spelt } from '#content/words/spelling.ts';
import { answerInWords, askInWords, deedInWords, failureOf, isError, replyInWords, sendsAgain } from './calls.ts';
import { orderInWords } from './orders.ts';
import type { PaymentsScene } from './scene.ts';

export function requestEvent(scene: PaymentsScene, index: number): EventWords {
  const event = scene.trace.events[index]!;
  const outcome = callsInWords(scene, event);
  const words = charging(scene, index);
  switch (event.kind) {
    case 'start': {
      const order = orderInWords(scene, index);
      return { deed: `Arrives (${order.label.join(' ')})`, outcome, ...order };
    }
    case 'receive':
      return { deed: `Receives ${heardInWords(scene, event)}`, outcome, ...words };
    case 'timer':
      if (sendsAgain(event))
        return {
          deed: 'Its SDK hears nothing',
          outcome,
          label: ['SDK hears nothing,', 'sends it again'],
          brief: 'resends',
        };
      return { deed: 'Wakes up', outcome, ...words };
    case 'crash': {
      const call = spelt(scene.trace, inLine(event.state.waitingFor, 10));
      const returns = `before ${call} returns`;
      return {
        deed: 'Its server is killed',
        outcome: returns,
        label: ['server killed', returns.length > 24 ? `during ${call}` : returns],
        brief: 'killed',
      };
    }
    default:
      return 'answer' in event.state ? ends(scene.trace, event) : { deed: 'Continues', outcome, ...words };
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
  const call = deedInWords(scene, first);
  return { label: [call], brief: call.split(' ')[0]! };
}

function heardInWords(scene: PaymentsScene, { message }: TraceEvent): string {
  if (!message) return 'an answer';
  return isError(message) ? failureOf(scene, message).label : replyInWords(scene, message);
}

/** "calls create 19.99 EUR without a claim"; empty if it calls nothing. */
function callsInWords(scene: PaymentsScene, { sent = [] }: TraceEvent): string {
  const calls = sent.map((one) => {
    const [call, key] = [askInWords(scene, one), scene.unrecognised.get(one.id)];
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
    return { deed: capitalised(brief), outcome: inLine(error, 80), label: [`${brief}:`, inLine(error, 24)], brief };
  }
  if (answer === 'none') return { deed: 'Times out', outcome: 'no answer', label: ['no answer'], brief: 'no answer' };
  if (typeof answer === 'string')
    return {
      deed: 'Answers',
      outcome: inLine(sentenceIn(trace, answer), 120),
      label: ['sends an unreadable', 'response'],
      brief: 'unreadable',
    };
  const words = answerInWords(answer, body);
  const label = [`answers ${words}`, ...(lost === true ? ['but it is lost'] : [])];
  const outcome = lost === true ? 'lost in transit' : body === undefined ? '' : inLine(body, 80);
  return { deed: `Answers ${words}`, outcome, label, brief: words };
}
