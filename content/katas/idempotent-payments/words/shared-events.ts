/** Words for events at the store and the processor, which all requests share. */
import type { Trace, TraceEvent, TraceMessage } from '../../../../contract/trace.ts';
import { duration } from '../../../words/moment.ts';
import type { EventWords } from '../../../words/telling.ts';
import { askInWords, callOf, failureOf, isError, resultInWords, resultOf } from './calls.ts';
import { inMoney, sumInMoney } from './money.ts';
import type { PaymentsScene } from './scene.ts';

/** A fresh `createdAt` is at most this old when its write arrives. */
const callMsMax = 30_000;

/** `message` is the call that the store receives. */
export function storeEvent(scene: PaymentsScene, index: number, message: TraceMessage): EventWords {
  const event = scene.trace.events[index]!;
  const letter = scene.names.short(message.from);
  const deed = `Receives ${letter}’s ${askInWords(scene.trace, message)}`;
  const answer = event.sent?.[0];
  const outcome = answerInText(scene.trace, event);
  if (answer && isError(answer)) return { deed, outcome, label: [failureOf(answer).label], brief: 'fails' };
  const write = scene.writeAt.get(index);
  if (!write) {
    const refused = answer !== undefined && resultOf(answer) === 'false';
    return { deed, outcome, label: refused ? [`refuses ${letter}`] : [], brief: refused ? 'refused' : '' };
  }
  const { record, before } = write;
  if (!record) return { deed, outcome, label: ['record deleted', `by ${letter}`], brief: 'deleted' };
  if (record.status === 'completed')
    return { deed, outcome, label: ['record completed', record.response ?? 'no answer'], brief: 'completed' };
  const takenOver = before !== null && callOf(message).name === 'update';
  const claim = takenOver ? `claim taken over by ${letter}` : `${letter}’s claim`;
  const ageMs = event.at - (record.created ?? event.at);
  const dated = ageMs > callMsMax ? [`dated ${duration(ageMs)} ago`] : [];
  return { deed, outcome, label: [claim, ...dated], brief: `${letter}’s claim` };
}

export function processorEvent(scene: PaymentsScene, index: number, message: TraceMessage): EventWords {
  const event = scene.trace.events[index]!;
  const words = scene.moveAt.has(index) ? moved(scene, index) : unmoved(scene.trace, event);
  return { deed: `Receives ${scene.names.short(message.from)}’s ${askInWords(scene.trace, message)}`, ...words };
}

type Outcome = Omit<EventWords, 'deed'>;

function moved({ trace, moves, moveAt }: PaymentsScene, index: number): Outcome {
  const event = trace.events[index]!;
  const { money, key } = moveAt.get(index)!;
  const amount = money ? inMoney(money) : 'money';
  const sofar = moves.filter((one) => one.event <= index && one.key === key);
  const all = sofar.length > 1 ? `${sumInMoney(sofar.flatMap((one) => one.money ?? []))} total` : null;
  const answer = event.sent?.[0];
  const unheard = !answer ? 'reply not received' : isError(answer) ? `but ${failureOf(answer).label}` : null;
  const outcome = [`${amount} charged`, all, answerInText(trace, event)].filter((part) => part !== null).join(', ');
  return { outcome, label: [`${amount} charged`, all ?? unheard].filter((line) => line !== null), brief: amount };
}

/** A failed charge, or a repeated one that the processor recognised. */
function unmoved(trace: Trace, event: TraceEvent): Outcome {
  const [answer] = event.sent ?? [];
  const outcome = `${answerInText(trace, event)}, no money moved`;
  if (!answer) return { outcome, label: ['no money moved'], brief: 'nothing moved' };
  if (isError(answer)) return { outcome, label: [failureOf(answer).label], brief: failureOf(answer).brief };
  return { outcome, label: [`${resultOf(answer)} again,`, 'no money moved'], brief: `${resultOf(answer)} again` };
}

function answerInText(trace: Trace, { sent }: TraceEvent): string {
  const answer = sent?.[0];
  if (!answer) return 'the reply is never received';
  return isError(answer) ? failureOf(answer).label : `answers ${resultInWords(trace, answer)}`;
}
