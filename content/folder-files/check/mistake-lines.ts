/** What a check says about the mistakes that verdicts name. Pure. */
import { counted } from '#contract/text/counted.ts';
import { withAnd } from '#contract/text/lists.ts';
import { printableLine } from '#contract/text/sanitise.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { namedMistakeIn } from '#contract/verdict/named-mistakes.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { Report } from './check-kata.ts';

/** What a learner with this mutant's bug would read first, once for each headline. */
export function toldSentences(verdicts: readonly Verdict[]): string[] {
  const leads = verdicts.flatMap((verdict) => {
    const lead = leadOf(verdict);
    return lead ? { seed: verdict.seed, lead, named: namedMistakeIn(lead) } : [];
  });
  const groups = Map.groupBy(leads, ({ lead, named }) => named?.mistake!.id ?? ` ${lead.invariant}`);
  return [...groups.values()].map((group) => {
    const { lead, named } = group[0]!;
    const seeds = withAnd(group.map(({ seed }) => String(seed)));
    const subject = groups.size > 1 ? `With ${group.length > 1 ? 'seeds' : 'seed'} ${seeds}, it` : 'It';
    if (!named) return `${subject} is told no mistake: ${printableLine(lead.message)}`;
    return `${subject} is told ${named.mistake!.id}: ${printableLine(`${named.headline}. ${named.message}`)}`;
  });
}

/** A sentence for each named mistake whose hint or step the folder lacks. Learners then get no link. */
export function missingTargets({ kata, findings }: Pick<Report, 'kata' | 'findings'>): string[] {
  const counts = { hint: kata.hints.length, step: kata.steps.length };
  const sentences = findings
    .flatMap(({ verdicts }) => verdicts.flatMap((verdict) => leadOf(verdict)?.cause?.mistake ?? []))
    .flatMap((mistake) =>
      (['hint', 'step'] as const)
        .filter((target) => (mistake[target] ?? 0) > counts[target])
        .map(
          (target) =>
            `The mistake ${mistake.id} names ${target} ${mistake[target]}, but ${target}s.md has ${counted(counts[target], target)}.`,
        ),
    );
  return [...new Set(sentences)];
}
