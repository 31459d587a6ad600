/** Names a trace's lanes and moments in its kata's words. */
import { wordsOf } from '#content/find-words.ts';
import { clip } from '#content/words/reading.ts';
import type { Names } from '#content/words/scene.ts';
import { moment } from '#content/words/time.ts';
import type { Trace } from '#contract/verdict/trace.ts';

export function namesOf(trace: Trace): Names {
  const { laneNoun: noun, laneName, laneInText } = wordsOf(trace);
  const id = (lane: number): number => trace.ids?.[lane] ?? lane;
  const short = (lane: number): string => laneName(trace, lane)?.split(' ').at(-1) ?? String(id(lane));
  return {
    noun,
    head: (lane) => clip(laneName(trace, lane) ?? `${noun} ${id(lane)}`, 24),
    inText(lane) {
      const name = laneName(trace, lane);
      return name === undefined ? `${noun.toLowerCase()} ${id(lane)}` : laneInText(name);
    },
    short,
    abbreviated: (lane) => `${laneName(trace, lane) ? '' : noun.charAt(0)}${short(lane)}`,
    id,
  };
}

/** When an event happened, in its kata's unit: "168 ms", "tick 4". */
export const momentOf = (trace: Trace, index: number): string => moment(trace.events[index]!.at, wordsOf(trace).time);
