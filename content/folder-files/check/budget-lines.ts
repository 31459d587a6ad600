/** What a kata's solutions say about its scenes and budgets, in words. Pure. */
import type { Description } from '#contract/folder/description.ts';
import type { ReportLine } from '#contract/folder/task.ts';
import { withAnd } from '#contract/text/lists.ts';
import { printableLine } from '#contract/text/sanitise.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { bareCode } from '../../attempt/beyond-starter.ts';
import { figure, figureRange, measureWords } from '../../words/cost.ts';
import type { Finding } from './check-kata.ts';

/** One per budget. `verdicts` are one solution's. */
export function budgetSentences(verdicts: readonly Verdict[]): string[] {
  const uses = verdicts.flatMap((verdict) => (verdict.kind === 'passed' && verdict.budgets) || []);
  return [...Map.groupBy(uses, ({ rule }) => rule)].map(([rule, ofRule]) => {
    const amounts = ofRule.map(({ used }) => used);
    const range = figureRange(Math.min(...amounts), Math.max(...amounts));
    return `${measureWords(ofRule[0]!)}: ${range}, where ${rule} allows ${figure(ofRule[0]!.max)}.`;
  });
}

const named = (noun: string, ids: readonly string[]): string[] =>
  ids.length === 0 ? [] : [`the ${noun}${ids.length > 1 ? 's' : ''} ${withAnd(ids)}`];

/** A solution that passes has met every scene and budget. A copy of it shows nothing more. */
export function loneSolutionNotes({ scenes = {}, rules }: Description, findings: readonly Finding[]): ReportLine[] {
  const budgets = Object.keys(rules).filter((id) => rules[id]!.budget);
  const demands = [...named('scene', Object.keys(scenes)), ...named('budget', budgets)];
  const passing = findings.flatMap(({ role, wrong, program }) =>
    role === 'solution' && wrong.length === 0 ? program : [],
  );
  const designs = new Set(passing.map(({ source, language }) => bareCode(source, language)));
  if (demands.length === 0 || designs.size !== 1) return [];
  const text = `Only ${printableLine(passing[0]!.file)} has met ${demands.join(', and ')}.`;
  const advice = 'A right program of another design may fail there. Add a solution that works differently.';
  return [{ mark: 'note', text, details: [advice] }];
}
