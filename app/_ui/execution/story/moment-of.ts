import { wordsOf } from '#content/words/lookup.ts';
import { moment } from '#content/words/time.ts';
import type { Trace } from '#contract/verdict/trace.ts';

/** When an event happened, in its kata's unit: "168 ms", "tick 4". */
export const momentOf = (trace: Trace, index: number): string => moment(trace.events[index]!.at, wordsOf(trace).time);
