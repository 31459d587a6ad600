/** Tells a trace in its kata's words, clipped to fit the diagram. */
import { wordsOf } from '#content/find-words.ts';
import { genericTelling } from '#content/words/generic.ts';
import { clip } from '#content/words/reading.ts';
import type { Breach, EventWords, MessageWords, Telling } from '#content/words/telling.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { type Cited, sceneOf } from './scene.ts';

/** The most characters in a line of a label, and in a label on a phone. */
const lineMost = 24;
const briefMost = 18;

export function tellingOf(trace: Trace, cited: Cited = {}): Telling {
  const scene = sceneOf(trace, cited);
  const telling = { ...genericTelling(scene), ...wordsOf(trace).tell(scene) };
  const { violatedAt, rule } = cited;
  const isBroken = (index: number): boolean => index === violatedAt && rule !== undefined;
  return {
    event(index) {
      const words = telling.event(index);
      const breach = isBroken(index) ? telling.breach(rule!, index) : null;
      const told = breach ? broken(words, breach) : words;
      const outcome = [told.outcome, ...(telling.remarks?.get(index) ?? [])].filter(Boolean).join('; ');
      return fitted({ ...told, outcome });
    },
    message(message) {
      const words = telling.message(message);
      return words && fittedLine(words);
    },
  };
}

function broken({ action }: EventWords, { label, brief }: Breach): EventWords {
  const wrong = label.join(' ');
  // After the action "Answers 409", the outcome "nothing in flight, yet answers 409" need not repeat it.
  const isRepeated = wrong.toLowerCase().endsWith(action.toLowerCase()) && wrong.length > action.length;
  const outcome = isRepeated ? wrong.slice(0, -action.length).replace(/,( yet)? $|: $/, '') : wrong;
  return { action, outcome, label, brief };
}

const fitted = ({ label, brief, ...words }: EventWords): EventWords => ({
  ...words,
  label: label.slice(0, 2).map((line) => clip(line, lineMost)),
  brief: clip(brief, briefMost),
});

const fittedLine = ({ label, brief, ...words }: MessageWords): MessageWords => ({
  ...words,
  label: clip(label, lineMost),
  brief: clip(brief, briefMost),
});
