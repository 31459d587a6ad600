/** Puts a verdict's violations in the order in which a learner reads them, each with its rule's words. Pure. */
import { titleFromId } from '#content/words/verdict-titles.ts';
import type { Explained } from '#contract/job/progress.ts';
import { harmFirst, rulesOf, type Verdict, type Violation, violationsOf } from '#contract/verdict/verdict.ts';

export interface Finding {
  violation: Violation;
  /** Here and in `why`, code is in backticks. */
  title: string;
  /** Why the rule matters. Absent from memory, and if the rule is gone. */
  why?: string;
}

export interface Findings {
  /** The harm, or else the worst violation. Absent unless the verdict failed by a rule. */
  lead?: Finding;
  /** Where the mistake that led to the harm starts. */
  cause?: Finding;
  /** All but the lead, so the cause too. */
  further: Finding[];
}

export function findingsOf(verdict: Verdict, explained: Explained = {}): Findings {
  const listed = violationsOf(verdict);
  const all = harmFirst(listed).map((violation): Finding => {
    const { invariant: rule } = violation;
    const stored = rulesOf(verdict)?.find(({ id }) => id === rule)?.title;
    const today = explained[rule];
    return { violation, title: stored ?? today?.title ?? titleFromId(rule), why: today?.why };
  });
  if (verdict.kind !== 'failed') return { further: all };
  const [lead, ...further] = all;
  // A verdict lists causes first, so a rule that it lists after the harm did not lead to it.
  return { lead, cause: lead?.violation === listed[0] ? undefined : further[0], further };
}
