/**
 * Shows a cohort's managers how it fares with one rule: who broke it, how often, and the clearest execution that breaks
 * it.
 */
import { triedIn } from '#content/course/measure.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { findRule, type Material, type RuleWords } from '#content/kata-files/material.ts';
import { languageOfRule } from '#content/trouble/rule-language.ts';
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
import { brokenIn } from './broken-rules.ts';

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
 * Returns null if the actor does not manage the cohort, or the kata is another cohort's or has no such rule. Reads one
 * row per learner, however much they submitted, and unpacks no verdicts. Like the cohort's page, it counts only the
 * course's languages.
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
  const katasOf = await readTries(await readVersions(asCohort(cohort.id), ids));
  const rows = sharing.flatMap((learner) => {
    const tried = katasOf.get(learner.id)?.find((one) => one.kata === kata.slug);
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
