'use client';
/** One violation: its sentence, its cause, where to look, the execution that both cite, and why the rule matters. */
import { useMemo, useState, type ReactNode } from 'react';
import { withMentions } from '#content/words/key-lanes.ts';
import type { Cause, Violation } from '#contract/verdict/verdict.ts';
import { InlineExecution, useTrimming } from '../execution/inline/counterexample.tsx';
import { CitedSentence, withCode } from '../execution/story/cited-sentence.tsx';
import { withCause } from '../execution/story/with-cause.ts';
import { RuleLinks } from '../prompt/rule-links.tsx';
import { AuthorText } from '../text/with-code.tsx';
import { BrokenBudget } from './budget/broken-budget.tsx';
import { Place, type LineLinks } from './ending-view.tsx';
import type { Finding } from './findings.ts';

interface ViolationViewProps extends Finding, LineLinks {
  /** The kata's slug. */
  kata: string;
  /** Whether the page opens with it. */
  first?: boolean;
  /** The button that opens the viewer. */
  stepThrough: ReactNode;
  /** The instructors' notes. */
  notes?: ReactNode;
  /** See `InlineExecution`. */
  fold?: (table: ReactNode) => ReactNode;
  legend?: boolean;
}

/** The caller shows the headline above it. */
export function ViolationView(props: ViolationViewProps) {
  const { violation, headline, result, why, kata, first, stepThrough, notes, fold, legend, ...links } = props;
  const { invariant: rule, message, cause } = violation;
  const [active, setActive] = useState<number | null>(null);
  const counterexample = useMemo(
    () => withCause(withMentions(violation.counterexample, violation.message), violation.cause),
    [violation],
  );
  const trimming = useTrimming(kata, counterexample);
  const reason = why && (
    <p className="mt-3 text-13 text-ink-2">
      <b className="font-medium text-ink">Why it matters.</b> <AuthorText>{why}</AuthorText>
    </p>
  );
  if (violation.budget)
    return (
      <>
        <BrokenBudget budget={violation.budget} message={message}>
          <Pointers violation={violation} {...links} />
          {notes}
        </BrokenBudget>
        {reason}
        {fold?.(null)}
      </>
    );
  return (
    <>
      <p className="explain mt-1">
        {result && (
          <b className="font-medium">
            <AuthorText>{result}</AuthorText>.{' '}
          </b>
        )}
        <CitedSentence message={message} told={trimming.told} onActive={setActive} />
      </p>
      {/* A harm's line is only where it came to light, so its cause alone leads to the code and the hint. */}
      {cause ? (
        <div className="verdict-cause">
          <h4>Cause{!result && <>: {withCode(cause.headline ?? '')}</>}</h4>
          <p className="explain">
            <CitedSentence message={cause} told={trimming.told} onActive={setActive} />
          </p>
          <Pointers violation={cause} {...links} />
        </div>
      ) : (
        <Pointers violation={violation} {...links} />
      )}
      {notes}
      <InlineExecution
        name={`Counterexample: ${headline.replaceAll('`', '')}`}
        rule={rule}
        fits={first}
        fold={fold}
        legend={legend}
        counterexample={counterexample}
        trimming={trimming}
        active={active}
        setActive={setActive}
      >
        {stepThrough}
        {reason}
      </InlineExecution>
    </>
  );
}

/** Leads to the code, the prompt and the hint. */
function Pointers({ violation, ...links }: { violation: Violation | Cause } & LineLinks) {
  return (
    <div className="flex flex-wrap items-baseline gap-x-4">
      <Place line={violation.line} within={violation.within} {...links} />
      <RuleLinks
        rule={violation.invariant}
        mistake={'mistake' in violation ? violation.mistake : undefined}
        className="mt-1.5"
      />
    </div>
  );
}
