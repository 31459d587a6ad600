/** Words for the events, messages and broken rules of a payments trace. */
import type { TraceMessage } from '../../../../contract/trace.ts';
import type { Scene } from '../../../words/scene.ts';
import type { EventWords, KataTelling } from '../../../words/telling.ts';
import { brokenAnswers } from './broken-answers.ts';
import { brokenCalls } from './broken-calls.ts';
import { isRequest, paymentMessage } from './calls.ts';
import { momentAt } from './moment.ts';
import { requestEvent } from './request-events.ts';
import { paymentsSceneOf } from './scene.ts';
import { processorEvent, storeEvent } from './shared-events.ts';

const breaches = { ...brokenAnswers, ...brokenCalls };

export function paymentsTelling(base: Scene): KataTelling {
  const scene = paymentsSceneOf(base);
  const { trace } = scene;
  return {
    event(index: number): EventWords {
      const { node, message } = trace.events[index]!;
      const lane = trace.lanes?.[node];
      if (isRequest(lane) || !message) return requestEvent(scene, index);
      return lane === 'Processor' ? processorEvent(scene, index, message) : storeEvent(scene, index, message);
    },
    message: (message: TraceMessage) => paymentMessage(trace, message),
    breach: (rule, index) => (Object.hasOwn(breaches, rule) ? breaches[rule]!(momentAt(scene, index)) : null),
  };
}
