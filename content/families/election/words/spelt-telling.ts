/** An election's trace words each call, answer and state as api.d.ts does. This respells them for another language. */
import { sentenceIn } from '#content/words/spelling.ts';
import type { KataTelling } from '#content/words/telling.ts';
import type { Trace } from '#contract/verdict/trace.ts';

export function speltTelling(trace: Trace, telling: KataTelling): KataTelling {
  const say = (text: string): string => sentenceIn(trace, text);
  return {
    ...telling,
    event(index) {
      const { action, outcome, label, brief } = telling.event(index);
      return { action: say(action), outcome: say(outcome), label: label.map(say), brief: say(brief) };
    },
    message(message) {
      const words = telling.message(message);
      return words && { label: say(words.label), brief: say(words.brief) };
    },
    breach(rule, index) {
      const words = telling.breach(rule, index);
      return words && { label: words.label.map(say), brief: say(words.brief) };
    },
  };
}
