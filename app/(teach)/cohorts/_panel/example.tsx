'use client';
/** An execution that breaks a rule or throws, as its learner saw it, but without their name or code. */
import { useState } from 'react';
import type { Violation } from '#contract/verdict/verdict.ts';
import { InlineExecution, useTrimming } from '#ui/execution/inline/counterexample.tsx';
import { CitedSentence } from '#ui/execution/story/cited-sentence.tsx';
import { BrokenBudget } from '#ui/verdict/budget/broken-budget.tsx';

/** `title` is the rule's. If the code threw, there is only the counterexample. */
type ExampleProps = { kata: string; title: string | null } & Pick<Violation, 'counterexample'> & Partial<Violation>;

export function Example({ kata, title, invariant, message, budget, counterexample }: ExampleProps) {
  const [active, setActive] = useState<number | null>(null);
  const trimming = useTrimming(kata, counterexample);
  if (budget) return <BrokenBudget budget={budget} message={message} />;
  return (
    <>
      {message && (
        <p className="explain">
          <CitedSentence message={message} told={trimming.told} onActive={setActive} />
        </p>
      )}
      <InlineExecution
        name={title ? `Counterexample for “${title.replaceAll('`', '')}”` : 'Execution up to the failure'}
        rule={invariant}
        counterexample={counterexample}
        trimming={trimming}
        active={active}
        setActive={setActive}
      />
    </>
  );
}
