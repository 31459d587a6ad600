/** One mistake in a terminal: what happened, its cause, and the events that both cite. */
import { withMentions } from '#content/words/key-lanes.ts';
import { type Cause, rulesOf, type Verdict, type Violation } from '#contract/verdict/verdict.ts';
import { brokenBudgetLines } from './budget-text.ts';
import { markedSentence, tableOf } from './counterexample-text.ts';
import { type Paint, shown, shownTitle } from './paint.ts';

/** Starts with an empty line. */
export function violationLines(verdict: Verdict, violation: Violation, paint: Paint): string[] {
  const { message, cause, budget, counterexample } = violation;
  if (budget)
    return ['', heading(verdict, violation, paint), `  ${shown(message)}`, '', ...brokenBudgetLines(budget, paint)];
  const numbered = [...counterexample.causes, ...(cause?.causes ?? [])];
  const lines = ['', heading(verdict, violation, paint), `  ${markedSentence(message, counterexample)}`];
  if (cause)
    lines.push('', `Cause: ${heading(verdict, cause, paint)}`, `  ${markedSentence(cause.message, cause, numbered)}`);
  // A static rule has no schedule, and so no events to show.
  if (counterexample.schedule.length > 0)
    lines.push('', ...tableOf({ ...withMentions(counterexample, message), causes: numbered }, paint));
  return lines;
}

function heading(verdict: Verdict, breach: Violation | Cause, paint: Paint): string {
  const { invariant, line, within } = breach;
  const mistake = 'mistake' in breach ? breach.mistake : undefined;
  const id = `${mistake?.id ?? invariant}${'bonus' in breach && breach.bonus ? ', bonus' : ''}`;
  // `submit` may get its verdict from an older site, which has no headlines.
  const words = breach.headline ?? rulesOf(verdict)?.find((rule) => rule.id === invariant)?.title;
  const name = words === undefined ? paint('bold', id) : `${paint('bold', shownTitle(words))} (${id})`;
  return name + (within ? ` in \`${shown(within)}\`` : '') + (line ? ` at line ${line}` : '');
}
