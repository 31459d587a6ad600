'use client';
/** One violation: its sentence with numbered causes, where to look, a short execution, and why the rule matters. */
import { useState, type ReactNode } from 'react';
import type { Violation } from '#contract/verdict/verdict.ts';
import { NotesOn } from '../announcement/notes-on.tsx';
import { InlineExecution, useTrimming } from '../execution/inline/counterexample.tsx';
import { CitedSentence } from '../execution/story/cited-sentence.tsx';
import { RuleLinks } from '../prompt/rule-links.tsx';
import { WithCode } from '../text/with-code.tsx';
import { Place, type LineLinks } from './ending-view.tsx';
import { StepThrough } from './step-through.tsx';

export interface ViolationLinks extends LineLinks {
  /** The submission's id. */
  submission: string;
  /** The kata's slug. */
  kata: string;
}

interface ViolationViewProps extends ViolationLinks {
  violation: Violation;
  /** The rule's title. Here and in `why`, code is in backticks. */
  title: string;
  /** Why the rule matters. */
  why?: string;
  /** Whether the verdict opens with it. */
  first?: boolean;
  /** Where the mistake starts, if that is in another rule. It follows the picture. */
  cause?: ReactNode;
}

export function ViolationView({
  violation,
  title,
  why,
  first = false,
  cause,
  submission,
  kata,
  ...links
}: ViolationViewProps) {
  const { invariant: rule, message, counterexample } = violation;
  const [active, setActive] = useState<number | null>(null);
  const trimming = useTrimming(kata, counterexample);
  return (
    <>
      <p className="explain mt-1">
        <CitedSentence message={message} told={trimming.told} onActive={setActive} />
      </p>
      {!cause && <Pointers violation={violation} {...links} />}
      {first && <NotesOn rule={rule} />}
      <InlineExecution
        name={`Counterexample for “${title.replaceAll('`', '')}”`}
        rule={rule}
        fits={first}
        {...{ counterexample, trimming, active, setActive }}
      >
        <StepThrough submission={submission} name={rule} first={first} />
        {why && (
          <p className="mt-3 text-13 text-ink-2">
            <b className="font-medium text-ink">Why it matters.</b> <WithCode>{why}</WithCode>
          </p>
        )}
        {/* The harm's line is only where it came to light, so the cause alone names a place in the code. */}
        {cause && <RuleLinks rule={rule} />}
        {cause}
      </InlineExecution>
    </>
  );
}

/** Leads to the code, the prompt and the hint. */
export function Pointers({
  violation: { invariant: rule, line, within },
  ...links
}: { violation: Violation } & LineLinks) {
  return (
    <div className="flex flex-wrap items-baseline gap-x-4">
      <Place {...{ line, within }} {...links} />
      <RuleLinks rule={rule} className="mt-1.5" />
    </div>
  );
}
