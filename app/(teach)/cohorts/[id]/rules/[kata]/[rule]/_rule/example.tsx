'use client';
/** An execution that breaks a rule, as its learner saw it, but without their name or code. */
import { useState } from 'react';
import type { Violation } from '#contract/verdict/verdict.ts';
import { InlineExecution, useTrimming } from '#ui/execution/inline/counterexample.tsx';
import { CitedSentence } from '#ui/execution/story/cited-sentence.tsx';

/** `title` is the rule's. */
export function Example({ kata, title, violation }: { kata: string; title: string; violation: Violation }) {
  const { message, counterexample } = violation;
  const [active, setActive] = useState<number | null>(null);
  const trimming = useTrimming(kata, counterexample);
  return (
    <>
      <p className="explain">
        <CitedSentence message={message} told={trimming.told} onActive={setActive} />
      </p>
      <InlineExecution
        name={`Counterexample for “${title.replaceAll('`', '')}”`}
        rule={violation.invariant}
        counterexample={counterexample}
        trimming={trimming}
        active={active}
        setActive={setActive}
      />
    </>
  );
}
