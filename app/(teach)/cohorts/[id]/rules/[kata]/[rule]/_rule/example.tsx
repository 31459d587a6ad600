'use client';
/** An execution that breaks a rule, as its learner saw it, but without their name or code. */
import { useState } from 'react';
import type { Violation } from '#contract/verdict/verdict.ts';
import { CitedSentence } from '#ui/execution/story/cited-sentence.tsx';
import { Execution, useTelling } from '#ui/execution/inline/counterexample.tsx';

/** `title` is the rule's. */
export function Example({ kata, title, violation }: { kata: string; title: string; violation: Violation }) {
  const { message, counterexample } = violation;
  const [active, setActive] = useState<number | null>(null);
  const telling = useTelling(kata, counterexample);
  return (
    <>
      <p className="explain">
        <CitedSentence message={message} told={telling.told} onActive={setActive} />
      </p>
      <Execution
        name={`Counterexample for “${title.replaceAll('`', '')}”`}
        rule={violation.invariant}
        {...{ counterexample, telling, active, setActive }}
      />
    </>
  );
}
