/**
 * Rewords the judge's sentences in a result for the submission's language. The judge does this once, so pages, exports
 * and the terminal agree. Ids, schedules and events stay as they are, and so does everything that the learner wrote.
 */
import {
  reworded,
  sentenceRewordings,
  spellCodeSpans,
  translate,
  translateQuoting,
  type Vocabulary,
  type Wording,
} from '#contract/language/vocabulary.ts';
import type { RunReport, RunSummary } from '#contract/verdict/run-report.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { Cause, Counterexample, StepChecks, Verdict, Violation } from '#contract/verdict/verdict.ts';

export function inLanguage<Result extends Verdict | RunReport>(result: Result, wording: Wording | undefined): Result {
  if (!wording) return result;
  const { sentences: vocabulary, spelling } = wording;
  const say = (text: string) => translateQuoting(text, vocabulary);
  const titled = (items: readonly { title: string }[]) =>
    items.map((item) => ({ ...item, title: titleIn(item.title, wording) }));
  const violations = (list: readonly Violation[]) => list.map((violation) => violationIn(violation, wording));
  const given: Verdict | RunReport = result;
  return {
    ...result,
    ...('violations' in given && { violations: violations(given.violations) }),
    ...('bonusViolations' in given && { bonusViolations: violations(given.bonusViolations) }),
    ...('rules' in given && given.rules && { rules: titled(given.rules) }),
    ...('stages' in given && given.stages && { stages: titled(given.stages) }),
    ...('steps' in given && given.steps && { steps: stepsIn(given.steps, wording) }),
    ...('remarks' in given &&
      given.remarks && { remarks: given.remarks.map((remark) => ({ ...remark, message: say(remark.message) })) }),
    ...('summary' in given && given.summary && { summary: citingIn(given.summary, wording) }),
    ...('complaints' in given && { complaints: given.complaints.map(say) }),
    ...('error' in given && { error: say(given.error) }),
    ...('tooManyEvents' in given &&
      given.tooManyEvents?.call !== undefined && {
        tooManyEvents: { ...given.tooManyEvents, call: translate(given.tooManyEvents.call, spelling) },
      }),
    ...('trace' in given && { trace: traceIn(given.trace, wording) }),
    ...('sample' in given && { sample: traceIn(given.sample, wording) }),
    ...('counterexample' in given && given.counterexample && { counterexample: spelt(given.counterexample, wording) }),
  };
}

const titleIn = (title: string, { sentences, isAuthored }: Wording): string =>
  isAuthored ? spellCodeSpans(title, sentences) : translate(title, sentences);

/** JavaScript's wording of a folder kata respells nothing, so its traces need no spelling. */
const traceIn = (trace: Trace, { sentences, spelling }: Wording): Trace =>
  Object.keys(sentences).length === 0 ? trace : { ...trace, spelling };

const spelt = (counterexample: Counterexample, wording: Wording): Counterexample => ({
  ...counterexample,
  trace: traceIn(counterexample.trace, wording),
});

function stepsIn({ sample, ...checks }: StepChecks, wording: Wording): StepChecks {
  const steps = { ...checks, ...(sample && { sample: traceIn(sample, wording) }) };
  const { within } = steps;
  if (!within?.shortfall) return steps;
  const given = within.shortfall;
  const shortfall =
    given.kind === 'violation'
      ? { ...given, violation: violationIn(given.violation, wording) }
      : {
          ...given,
          error: translateQuoting(given.error, wording.sentences),
          ...(given.counterexample && { counterexample: spelt(given.counterexample, wording) }),
        };
  return { ...steps, within: { ...within, shortfall } };
}

function violationIn(violation: Violation, wording: Wording): Violation {
  const { message, cause, counterexample } = violation;
  return {
    ...breachIn(violation, wording),
    ...(cause && { cause: citingIn(cause, wording) }),
    counterexample: { ...spelt(counterexample, wording), ...citedIn(message, counterexample, wording) },
  };
}

function citingIn<Citing extends Cause | RunSummary>(citing: Citing, wording: Wording): Citing {
  return { ...breachIn(citing, wording), ...citedIn(citing.message, citing, wording) };
}

function breachIn<Breach extends Pick<Cause, 'headline' | 'message' | 'within'>>(
  breach: Breach,
  wording: Wording,
): Breach {
  const { headline, message, within } = breach;
  return {
    ...breach,
    ...(headline !== undefined && { headline: titleIn(headline, wording) }),
    message: reworded(message, sentenceRewordings(message, wording)),
    ...(within !== undefined && { within: withinIn(within, wording.sentences) }),
  };
}

/** A citation is an index into the message, so it moves with the words before it. */
function citedIn(message: string, { cited }: Pick<Cause, 'cited'>, wording: Wording): Pick<Cause, 'cited'> {
  const rewordings = sentenceRewordings(message, wording);
  const moved = (end: number) =>
    rewordings.reduce((sum, { at, length, text }) => (at < end ? sum + text.length - length : sum), end);
  return cited ? { cited: cited.map(moved) } : {};
}

/** The name may be the learner's own, such as `array`, so only the contract's names in camelCase change. */
const withinIn = (name: string, vocabulary: Vocabulary): string =>
  name.replace(/\b[a-z]+[A-Z]\w*/g, (word) => translate(word, vocabulary));
