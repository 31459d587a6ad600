/**
 * Rewords the judge's sentences in a result for the submission's language. The judge does this once, so pages, exports
 * and the terminal agree. Ids, schedules and events stay as they are, and so does everything that the learner wrote.
 */
import {
  quoted,
  reworded,
  rewordingsOf,
  translate,
  translateQuoting,
  type Vocabulary,
  type Wording,
} from '#contract/language/vocabulary.ts';
import type { RunReport, RunSummary } from '#contract/verdict/run-report.ts';
import type { Cause, Counterexample, StepChecks, Verdict, Violation } from '#contract/verdict/verdict.ts';

export function inLanguage<Result extends Verdict | RunReport>(result: Result, wording: Wording | undefined): Result {
  if (!wording) return result;
  const { sentences: vocabulary, spelling } = wording;
  const say = (text: string) => translateQuoting(text, vocabulary);
  const titled = (items: readonly { title: string }[]) =>
    items.map((item) => ({ ...item, title: translate(item.title, vocabulary) }));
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
    ...('summary' in given && given.summary && { summary: citingIn(given.summary, vocabulary) }),
    ...('complaints' in given && { complaints: given.complaints.map(say) }),
    ...('error' in given && { error: say(given.error) }),
    ...('tooManyEvents' in given &&
      given.tooManyEvents?.call !== undefined && {
        tooManyEvents: { ...given.tooManyEvents, call: translate(given.tooManyEvents.call, spelling) },
      }),
    ...('trace' in given && { trace: { ...given.trace, spelling } }),
    ...('sample' in given && { sample: { ...given.sample, spelling } }),
    ...('counterexample' in given && given.counterexample && { counterexample: spelt(given.counterexample, spelling) }),
  };
}

const spelt = (counterexample: Counterexample, spelling: Vocabulary): Counterexample => ({
  ...counterexample,
  trace: { ...counterexample.trace, spelling },
});

function stepsIn(steps: StepChecks, wording: Wording): StepChecks {
  const { within } = steps;
  if (!within?.shortfall) return steps;
  const given = within.shortfall;
  const shortfall =
    given.kind === 'violation'
      ? { ...given, violation: violationIn(given.violation, wording) }
      : {
          ...given,
          error: translateQuoting(given.error, wording.sentences),
          ...(given.counterexample && { counterexample: spelt(given.counterexample, wording.spelling) }),
        };
  return { ...steps, within: { ...within, shortfall } };
}

function violationIn(violation: Violation, { sentences: vocabulary, spelling }: Wording): Violation {
  const { message, cause, counterexample } = violation;
  return {
    ...breachIn(violation, vocabulary),
    ...(cause && { cause: citingIn(cause, vocabulary) }),
    counterexample: { ...spelt(counterexample, spelling), ...citedIn(message, counterexample, vocabulary) },
  };
}

function citingIn<Citing extends Cause | RunSummary>(citing: Citing, vocabulary: Vocabulary): Citing {
  return { ...breachIn(citing, vocabulary), ...citedIn(citing.message, citing, vocabulary) };
}

function breachIn<Breach extends Pick<Cause, 'headline' | 'message' | 'within'>>(
  breach: Breach,
  vocabulary: Vocabulary,
): Breach {
  const { headline, message, within } = breach;
  return {
    ...breach,
    ...(headline !== undefined && { headline: translate(headline, vocabulary) }),
    message: reworded(message, rewordingsOf(message, vocabulary, quoted)),
    ...(within !== undefined && { within: withinIn(within, vocabulary) }),
  };
}

/** A citation is an index into the message, so it moves with the words before it. */
function citedIn(message: string, { cited }: Pick<Cause, 'cited'>, vocabulary: Vocabulary): Pick<Cause, 'cited'> {
  const rewordings = rewordingsOf(message, vocabulary, quoted);
  const moved = (end: number) =>
    rewordings.reduce((sum, { at, length, text }) => (at < end ? sum + text.length - length : sum), end);
  return cited ? { cited: cited.map(moved) } : {};
}

/** The name may be the learner's own, such as `array`, so only the contract's names in camelCase change. */
const withinIn = (name: string, vocabulary: Vocabulary): string =>
  name.replace(/\b[a-z]+[A-Z]\w*/g, (word) => translate(word, vocabulary));
