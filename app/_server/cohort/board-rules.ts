/** The rules that a cohort's learners broke. Pure. */
import type { Tried } from '../../../content/course/measure.ts';
import { brokenRulesOf, medianOf } from '../../../content/trouble/broken-rules.ts';
import { languageOfRule } from '../../../content/trouble/rule-language.ts';
import type { TitleOfRule } from '../submission/rule-titles.ts';
import type { BrokenRule } from './board.ts';

/** A class needs the rules that most learners still break. How many ever broke one only decides ties. */
export function rulesOf(tried: readonly Tried[], titleOf: TitleOfRule): BrokenRule[] {
  return [...Map.groupBy(tried, ({ kata }) => kata)]
    .flatMap(([kata, learners]) => rulesOfKata(kata, learners, titleOf))
    .toSorted(
      (one, other) =>
        other.still - one.still || other.learners - one.learners || one.rule.localeCompare(other.rule, 'en'),
    );
}

function rulesOfKata(kata: string, learners: readonly Tried[], titleOf: TitleOfRule): BrokenRule[] {
  const broken = learners.flatMap(({ tries }) => brokenRulesOf(tries).map((one) => ({ one, all: tries })));
  return [...Map.groupBy(broken, ({ one }) => one.rule)].map(([rule, breakers]) => {
    const mended = breakers.filter(({ one }) => one.mended);
    const language = languageOfRule(
      rule,
      breakers.map(({ all }) => all),
    );
    return {
      kata,
      rule,
      title: titleOf(kata, rule, language),
      learners: breakers.length,
      still: breakers.length - mended.length,
      triesUntilMended: medianOf(mended.map(({ one }) => one.tries)),
    };
  });
}
