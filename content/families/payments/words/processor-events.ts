/** Words for events at the processor. */
import type { TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import type { EventWords } from '#content/words/telling.ts';
import { answerInText, askInWords, failureOf, isError, resultOf } from './calls.ts';
import { inMoney, sumInMoney } from './money.ts';
import type { PaymentsScene } from './scene.ts';

export function processorEvent(scene: PaymentsScene, index: number, message: TraceMessage): EventWords {
  const event = scene.trace.events[index]!;
  const words = scene.moveAt.has(index) ? moved(scene, index) : unmoved(scene, event);
  return { deed: `Receives ${scene.names.short(message.from)}’s ${askInWords(scene, message)}`, ...words };
}

type Outcome = Omit<EventWords, 'deed'>;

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
