/** The rules that a cohort's learners broke in an assignment, and the assignment whose rules to teach next. Pure. */
import type { Assignment, Course } from '#content/course/course.ts';
import { triesFor, type Activity, type Tried } from '#content/course/measure.ts';
import { remembered } from '#content/course/remembered.ts';
import { isPast } from '#content/course/window.ts';
import { brokenRulesOf, medianOf } from '#content/trouble/broken-rules.ts';
import { commonestLanguage } from '#content/trouble/rule-language.ts';
import type { TitleOfRule } from '#server/work/submission/rule-titles.ts';
import type { BrokenRule, Lesson } from './board.ts';

/**
 * Takes the homework that is due next, among those that somebody has tried. Otherwise it takes the one with the rule
 * that most learners still break. It never takes an exam, whose kata may be a secret and whose mistakes are past mending.
 */
export function lessonOf(
  course: Course,
  learners: readonly Activity[],
  titleOf: TitleOfRule,
  nowMs: number,
): Lesson | null {
  const opened = course.assignments.filter(({ supervised, opensMs }) => !supervised && (opensMs ?? 0) <= nowMs);
  const ahead = opened
    .filter((one) => endMsOf(one) !== null && !isPast(endMsOf(one), nowMs))
    .toSorted((one, other) => endMsOf(one)! - endMsOf(other)!);
  const lessonOn = (assignment: Assignment): Lesson[] => {
    const { id, kata, title, due, closes } = assignment;
    const index = course.assignments.indexOf(assignment);
    const tried = learners.map((learner) => triesFor(learner, assignment, index)).filter(({ length }) => length > 0);
    if (tried.length === 0) return [];
    const rules = rulesOf(kata, tried, titleOf);
    return [{ assignment: id, kata, title, due: due ?? closes, isNext: assignment === ahead[0], rules }];
  };

  for (const assignment of ahead) {
    const [lesson] = lessonOn(assignment);
    if (lesson) return lesson;
  }
  const others = opened.filter((one) => !ahead.includes(one)).flatMap(lessonOn);
  return others.toSorted((one, other) => mostStill(other) - mostStill(one))[0] ?? null;
}

const endMsOf = ({ dueMs, closesMs }: Assignment): number | null => dueMs ?? closesMs;

const mostStill = ({ rules }: Lesson): number => rules[0]?.still ?? -1;

export const brokenIn = remembered((tries: Tried['tries']) => brokenRulesOf(tries));

/** A class needs the rules that most learners still break. How many ever broke one only decides ties. */
export function rulesOf(kata: string, learners: readonly Tried['tries'][], titleOf: TitleOfRule): BrokenRule[] {
  const broken = learners.flatMap((tries) => brokenIn(tries));
  return [...Map.groupBy(broken, ({ rule }) => rule)]
    .map(([rule, breakers]): BrokenRule => {
      const mendedAfter = breakers.filter(({ mended }) => mended).map(({ tries }) => tries);
      return {
        rule,
        title: titleOf(kata, rule, commonestLanguage(breakers.map(({ last }) => last.language))),
        learners: breakers.length,
        still: breakers.length - mendedAfter.length,
        triesUntilMended: medianOf(mendedAfter),
      };
    })
    .toSorted(
      (one, other) =>
        other.still - one.still || other.learners - one.learners || one.rule.localeCompare(other.rule, 'en'),
    );
}
