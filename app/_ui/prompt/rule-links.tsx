'use client';
/** Links from a broken rule to its sentence in the prompt and to its hint. The kata's page follows them in place. */
import { createContext, use, type ReactNode } from 'react';
import type { RuleGuide } from '#content/kata-text/prompt-outline.ts';
import type { NamedMistake } from '#contract/verdict/verdict.ts';
import { anchorOf, type PromptPlace } from './place.ts';
import { EarlierStepLink } from './step-links.tsx';

const Guide = createContext<RuleGuide | null>(null);

/** `guide` is null while an attempt from memory hides the prompt. */
export function RuleGuideProvider({ guide, children }: { guide: RuleGuide | null; children: ReactNode }) {
  return <Guide value={guide}>{children}</Guide>;
}

interface RuleLinksProps {
  rule: string;
  /** Its hint replaces the rule's. */
  mistake?: NamedMistake | undefined;
  className?: string;
}

/** Renders nothing without a guide, or for a rule of an old verdict that today's prompt does not name. */
export function RuleLinks({ rule, mistake, className = '' }: RuleLinksProps) {
  const guide = use(Guide);
  const guided = guide?.rules.find((one) => one.rule === rule);
  if (!guide || (!guided && !mistake)) return null;
  const addressOf = (place: PromptPlace) => `/katas/${guide.kata}#${anchorOf(place)}`;
  const hint = (mistake && mistakeHint(guide, mistake)) ?? guided?.hint ?? null;
  return (
    <p className={`flex flex-wrap gap-x-4 text-13 *:py-0.5 max-wide:*:py-2 print:hidden ${className}`}>
      {guided && <a href={addressOf({ kind: 'rule', rule })}>Read the rule</a>}
      {hint !== null && <a href={addressOf({ kind: 'hint', hint })}>Show hint {hint}</a>}
      {mistake?.step && <EarlierStepLink step={mistake.step} />}
    </p>
  );
}

/** Only for a small window, which shows the verdict in place of the step. */
export function StepLink({ children }: { children: ReactNode }) {
  const guide = use(Guide);
  return (
    guide && (
      <a className="py-2 wide:hidden print:hidden" href={`/katas/${guide.kata}#${anchorOf({ kind: 'step' })}`}>
        {children}
      </a>
    )
  );
}

/** A later version of the kata may have fewer hints or steps. */
function mistakeHint({ hints, stepHints }: RuleGuide, { hint, step }: NamedMistake): number | null | undefined {
  if (hint !== undefined) return hint <= hints ? hint : undefined;
  return step === undefined ? undefined : stepHints[step - 1];
}
