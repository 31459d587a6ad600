/** The rules that a cohort's learners broke. Pure. */
import type { Tried } from '#content/course/measure.ts';
import { remembered } from '#content/course/remembered.ts';
import { brokenRulesOf, medianOf } from '#content/trouble/broken-rules.ts';
import { commonestLanguage } from '#content/trouble/rule-language.ts';
import type { Language } from '#contract/language/languages.ts';
import type { TitleOfRule } from '#server/work/submission/rule-titles.ts';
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

export const brokenIn = remembered((tries: Tried['tries']) => brokenRulesOf(tries));

interface Tally {
  /** For each learner who broke the rule, the language in which they last did. */
  languages: Language[];
  /** For each learner who has fixed it, how many tries broke it. */
  mendedAfter: number[];
}

function rulesOfKata(kata: string, learners: readonly Tried[], titleOf: TitleOfRule): BrokenRule[] {
  const tallies = new Map<string, Tally>();
  for (const learner of learners)
    for (const { rule, tries, mended, last } of brokenIn(learner.tries)) {
      const tally = tallies.get(rule) ?? tallies.set(rule, { languages: [], mendedAfter: [] }).get(rule)!;
      tally.languages.push(last.language);
      if (mended) tally.mendedAfter.push(tries);
    }
  return [...tallies].map(([rule, { languages, mendedAfter }]) => ({
    kata,
    rule,
    title: titleOf(kata, rule, commonestLanguage(languages)),
    learners: languages.length,
    still: languages.length - mendedAfter.length,
    triesUntilMended: medianOf(mendedAfter),
  }));
}
