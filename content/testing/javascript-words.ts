/**
 * Finds JavaScript's words in what another language's learner would read. JavaScript's verdicts serve too, reworded as
 * if they were that language's: their mutants reach far more sentences, and are judged anyway.
 */
import { quoted, type Wording } from '#contract/language/vocabulary.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { type Verdict, violationsOf } from '#contract/verdict/verdict.ts';
import { inLanguage } from '#grader/in-language.ts';
import type { Cited } from '#ui/execution/story/scene.ts';
import { stateReaderOf } from '#ui/execution/story/state.ts';
import { tellingOf } from '#ui/execution/story/telling.ts';
import { ofKata, wordsOf } from '../find-words.ts';

/** Names in camelCase, error codes, JavaScript's own words, and what half a replaced phrase leaves behind. */
const javaScript =
  /\b(?:[a-z]+[A-Z]\w*|[A-Z]+_[A-Z]+|null|arrays?|a promise|Math|threw|resolve[sd] to|returned to|handler reject\w+)\b/;

/** Stored attributes keep their spelling in every language: DynamoDB's time to live, and those that programs chose. */
const attributes = /\b(?:expiresAt|claimedAt|takenAt)\b/g;

const textsIn = (value: unknown): string[] =>
  typeof value === 'string' ? [value] : value && typeof value === 'object' ? Object.values(value).flatMap(textsIn) : [];

/** What the viewer says about each event, state and call, one text per line. */
export function viewerWords(trace: Trace, cited?: Cited): string {
  const telling = tellingOf(trace, cited);
  const stateAfter = stateReaderOf(trace);
  const events = trace.events.map(({ state }, index) => [
    // The outcome of an answer quotes the learner's body.
    { ...telling.event(index), ...('body' in state && { outcome: '' }) },
    stateAfter(index),
  ]);
  return textsIn([events, wordsOf(trace).calls?.rows(trace)]).join('\n');
}

/** The texts of a verdict's violations that keep a word of JavaScript's. Empty if the kata has no such `wording`. */
export function javaScriptIn(verdict: Verdict, wording: Wording | undefined): string[] {
  if (!wording) return [];
  return violationsOf(inLanguage(verdict, wording))
    .flatMap(({ invariant: rule, message, counterexample }) => {
      const { trace, violatedAt, causes } = ofKata(verdict.kata, counterexample);
      // The one event of a static check shows the learner's own text, such as their SQL.
      if (counterexample.schedule.length === 0) return [message];
      return [message, ...viewerWords(trace, { rule, violatedAt, causes }).split('\n')];
    })
    .filter((text) => javaScript.test(text.replace(new RegExp(quoted, 'gs'), '').replace(attributes, '')));
}
