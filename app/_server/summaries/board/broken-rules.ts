/** The rules that a cohort's learners break: in an assignment, in the one to teach next, and rule by rule. */
import type { Assignment, Course } from '#content/course/course.ts';
import { triedIn, triesFor, type Activity, type Tried } from '#content/course/measure.ts';
import { remembered } from '#content/course/remembered.ts';
import { isPast } from '#content/course/window.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { findRule, type Material, type RuleWords } from '#content/kata-files/material.ts';
import { brokenRulesOf, medianOf, type RuleBroken } from '#content/trouble/broken-rules.ts';
import { commonestLanguage, languageOfRule } from '#content/trouble/rule-language.ts';
import type { Try } from '#content/trouble/stuck.ts';
import { withoutTypesetting } from '#content/words/visible-text.ts';
import type { Language } from '#contract/language/languages.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { showsOthersWork } from '#domain/kata/policy.ts';
import { readMaterial } from '#domain/kata/read-material.ts';
import { readTries } from '#domain/work/standing/tries.ts';
import { readVersions } from '#domain/work/standing/versions.ts';
import {
  listSharing,
  selectManagedCohort,
  type ManagedCohort,
  type SharingLearner,
} from '#server/cohorts/cohort/managed.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { TitleOfRule } from '#server/work/submission/rule-titles.ts';
import type { BrokenRule, Lesson } from './board.ts';

/**
 * Takes the homework that is due next, among those that somebody has tried. Otherwise it takes the one with the rule
 * that most learners still break. It never takes an exam, whose kata may be a secret and whose mistakes are past mending.
 */
export function nextLesson(
  course: Course,
  learners: readonly Activity[],
  titleOf: TitleOfRule,
  nowMs: number,
): Lesson | null {
  const opened = course.assignments.filter(({ supervised, opensMs }) => !supervised && (opensMs ?? 0) <= nowMs);
  const ahead = opened
    .filter((one) => endMs(one) !== null && !isPast(endMs(one), nowMs))
    .toSorted((one, other) => endMs(one)! - endMs(other)!);
  const lessonOn = (assignment: Assignment): Lesson[] => {
    const { id, kata, title, due, closes } = assignment;
    const index = course.assignments.indexOf(assignment);
    const tried = learners.map((learner) => triesFor(learner, assignment, index)).filter(({ length }) => length > 0);
    if (tried.length === 0) return [];
    const rules = commonBrokenRules(kata, tried, titleOf);
    return [{ assignment: id, kata, title, due: due ?? closes, isNext: assignment === ahead[0], rules }];
  };

  for (const assignment of ahead) {
    const [lesson] = lessonOn(assignment);
    if (lesson) return lesson;
  }
  const others = opened.filter((one) => !ahead.includes(one)).flatMap(lessonOn);
  return others.toSorted((one, other) => mostStill(other) - mostStill(one))[0] ?? null;
}

const endMs = ({ dueMs, closesMs }: Assignment): number | null => dueMs ?? closesMs;

const mostStill = ({ rules }: Lesson): number => rules[0]?.still ?? -1;

const brokenIn = remembered((tries: Tried['tries']) => brokenRulesOf(tries));

/** A class needs the rules that most learners still break. How many ever broke one only decides ties. */
export function commonBrokenRules(
  kata: string,
  learners: readonly Tried['tries'][],
  titleOf: TitleOfRule,
): BrokenRule[] {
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
        mistakes: commonMistakes(breakers),
      };
    })
    .toSorted(
      (one, other) =>
        other.still - one.still || other.learners - one.learners || one.rule.localeCompare(other.rule, 'en'),
    );
}

/** A class can discuss only a few. */
const mistakesMax = 3;

/** A learner still makes a mistake if their last try that broke its rule names it, and they have not mended that rule. */
function commonMistakes(breakers: readonly RuleBroken<Try>[]): BrokenRule['mistakes'] {
  const made = breakers.flatMap(({ mistakes, mended, last }) =>
    mistakes.map((headline) => ({ headline, isStill: !mended && last.mistake === headline })),
  );
  return [...Map.groupBy(made, ({ headline }) => headline)]
    .map(([headline, all]) => ({
      headline: withoutTypesetting(headline),
      learners: all.length,
      still: all.filter(({ isStill }) => isStill).length,
    }))
    .toSorted(
      (one, other) =>
        other.still - one.still || other.learners - one.learners || one.headline.localeCompare(other.headline, 'en'),
    )
    .slice(0, mistakesMax);
}

export interface CohortRule {
  cohort: ManagedCohort;
  kata: Kata;
  /** In the words of `language`. */
  rule: RuleWords;
  language: Language;
  sharing: readonly SharingLearner[];
  board: RuleBoard;
}

/**
 * Who broke one rule, and how often. Null if the actor does not manage the cohort, or the kata is another cohort's or
 * has no such rule. Reads one row per learner, however much they submitted, and unpacks no verdicts. Like the cohort's
 * page, it counts only the course's languages.
 */
export async function selectOptionalRule(
  actor: Actor,
  asked: { id: string; kata: string; rule: string },
): Promise<CohortRule | null> {
  const cohort = await selectManagedCohort(actor, asked.id);
  if (cohort === null) return null;
  const kata = await selectKata(actor, asked.kata);
  if (kata === undefined || !showsOthersWork(kata.slug, kata) || (kata.own && kata.own.cohort !== cohort.id))
    return null;
  const material = await readMaterialWith(kata, asked.rule);
  if (material === null) return null;
  const [sharing, course] = await Promise.all([listSharing(cohort), readCourse(database(), cohort.id)]);
  const ids = sharing.map(({ id }) => id);
  const triedKatas = await readTries(await readVersions(asCohort(cohort.id), ids));
  const rows = sharing.flatMap((learner) => {
    const tried = triedKatas.get(learner.id)?.find((one) => one.kata === kata.slug);
    const counted = tried && triedIn(course, tried);
    return counted ? { ...counted, learner } : [];
  });
  const breakers = rows.flatMap(({ learner, tries, triedAt }): Breaker[] => {
    const broken = brokenIn(tries).find((one) => one.rule === asked.rule);
    return broken
      ? [{ learner, tries: broken.tries, mended: broken.mended, judged: tries.length, lastAt: triedAt }]
      : [];
  });
  const everyonesTries = rows.map(({ tries }) => tries);
  const language = languageOfRule(asked.rule, everyonesTries);
  const board = { breakers, judged: everyonesTries.flat().length, learners: rows.length };
  return { cohort, kata, rule: findRule(material, asked.rule, language)!, language, sharing, board };
}

/** Each may be a statement and a folder to parse. */
const versionsMax = 20;

/** That of the newest version with this rule. Verdicts and notes still name the rules that an own kata has dropped. */
async function readMaterialWith(kata: Kata, rule: string): Promise<Material | null> {
  const newest = kata.own?.version ?? 1;
  for (let version = newest; version > Math.max(0, newest - versionsMax); version -= 1) {
    const material = await readMaterial(database(), kata, version);
    if (findRule(material, rule)) return material;
  }
  return null;
}

/** A learner who broke the rule. */
export interface Breaker {
  learner: SharingLearner;
  /** `tries` of their `judged` submissions broke it. */
  tries: number;
  judged: number;
  mended: boolean;
  /** When they last submitted the kata. */
  lastAt: Date;
}

interface RuleBoard {
  /** Sorted by name. */
  breakers: readonly Breaker[];
  /** How many submissions for the kata were judged, and how many learners made them. */
  judged: number;
  learners: number;
}
