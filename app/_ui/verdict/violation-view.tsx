'use client';
/** One violation: its sentence with numbered causes, where to look, a short execution, and why the rule matters. */
import { type ReactNode, useState } from 'react';
import type { Violation } from '../../../contract/verdict.ts';
import { RuleLinks } from '../prompt/rule-links.tsx';
import { WithCode } from '../prose/with-code.tsx';
import { StepThrough } from '../viewer/step-through.tsx';
import { CitedSentence } from './cited-sentence.tsx';
import { type LineLinks, Place } from './ending-view.tsx';
import { Execution, useTelling } from './execution.tsx';

export interface ViolationLinks extends LineLinks {
  /** The submission's id. */
  submission: string;
  /** The kata's slug. */
  kata: string;
}

interface ViolationViewProps extends ViolationLinks {
  violation: Violation;
  /** Why the rule matters. */
  why?: string;
  /** Whether the verdict opens with it. */
  first?: boolean;
  /** Where the mistake starts, if that is in another rule. It follows the picture. */
  cause?: ReactNode;
}

export function ViolationView({
  violation,
  why,
  first = false,
  cause,
  submission,
  kata,
  ...links
}: ViolationViewProps) {
  const { invariant, message, counterexample } = violation;
  const [active, setActive] = useState<number | null>(null);
  const telling = useTelling(kata, counterexample);
  const pointers = <Pointers violation={violation} {...links} />;
  return (
    <>
      <p className="explain mt-1">
        <CitedSentence message={message} told={telling.told} onActive={setActive} />
      </p>
      {!cause && pointers}
      <Execution
        name={`Counterexample for ${invariant}`}
        rule={invariant}
        fits={first}
        {...{ counterexample, telling, active, setActive }}
      >
        <StepThrough submission={submission} name={invariant} first={first} />
        {why && (
          <p className="mt-3 text-13 text-ink-2">
            <b className="font-medium text-ink">Why it matters.</b> <WithCode>{why}</WithCode>
          </p>
        )}
        {cause && pointers}
        <p className="mt-1 text-12 text-ink-3">
          Rule <code translate="no">{invariant}</code>
        </p>
        {cause}
      </Execution>
    </>
  );
}

/** Leads to the code, the prompt and the hint. */
export function Pointers({ violation: { invariant, line, within }, ...links }: { violation: Violation } & LineLinks) {
  return (
    <div className="flex flex-wrap items-baseline gap-x-4">
      <Place {...{ line, within }} {...links} />
      <RuleLinks rule={invariant} className="mt-1.5" />
    </div>
  );
}
