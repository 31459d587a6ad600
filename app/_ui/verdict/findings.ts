/** Sorts a verdict's violations into the one that it opens with and the rest, each with its rule's words. Pure. */
import { headlineFromTitle, titleFromId } from '#content/words/verdict-titles.ts';
import type { Explained } from '#contract/job/progress.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { namedMistakeIn } from '#contract/verdict/named-mistakes.ts';
import { rulesOf, type Verdict, type Violation, violationsOf } from '#contract/verdict/verdict.ts';

export interface Finding {
  violation: Violation;
  /** What happened. Here and in `why`, code is in backticks. */
  headline: string;
  /** The rule's own headline, if a named mistake has taken its place. */
  result?: string;
  /** Why the rule matters. Absent from memory, and if the rule is gone. */
  why?: string;
}

interface Findings {
  /** Absent unless the verdict failed by a rule. */
  lead?: Finding;
  further: Finding[];
}

export function findingsOf(verdict: Verdict, explained: Explained = {}): Findings {
  const all = violationsOf(verdict).map((violation): Finding => {
    const { invariant: rule } = violation;
    const today = explained[rule];
    const title = rulesOf(verdict)?.find(({ id }) => id === rule)?.title ?? today?.title ?? titleFromId(rule);
    const ofRule = violation.headline ?? today?.headline ?? headlineFromTitle(title);
    const named = namedMistakeIn(violation)?.headline;
    return { violation, headline: named ?? ofRule, ...(named && { result: ofRule }), why: today?.why };
  });
  const lead = all.find(({ violation }) => violation === leadOf(verdict));
  return { lead, further: all.filter((finding) => finding !== lead) };
}

/** The other broken rules' headlines by id, with or without a counterexample. */
export function foldedRules(verdict: Verdict, { lead, further }: Findings): Map<string, string> {
  const folded = new Map(further.map(({ violation, headline, result }) => [violation.invariant, result ?? headline]));
  for (const { id, title, outcome } of rulesOf(verdict) ?? [])
    if (outcome === 'broken' && !folded.has(id)) folded.set(id, headlineFromTitle(title));
  for (const told of [lead?.violation, lead?.violation.cause]) if (told) folded.delete(told.invariant);
  return folded;
}
