/** What a page needs to suggest a next step: the learner's standing, their own time limits and their cohorts' dates. */
import type { Kata } from '../../../content/kata.ts';
import { forCohort } from '../../../content/standing/cohort-count.ts';
import { passesThatCount } from '../../../content/standing/evidence.ts';
import { isOwed, nextBestStep } from '../../../content/standing/next-best-step.ts';
import { standingOf } from '../../../content/standing/standard.ts';
import type { NextBestStep, RequirementStanding, Standing } from '../../../content/standing/standing.ts';
import { isVariant } from '../../../content/variants.ts';
import type { Actor } from '../account/actor.ts';
import { inOrderOfDates, type NextDate } from '../assignment/next-date.ts';
import { selectNextDates } from '../assignment/select-next-dates.ts';
import { now } from '../../../records/clock.ts';
import { listOwnCohorts } from '../cohort/own-memberships.ts';
import { selectOwnKatas } from '../extra-time/queries.ts';
import { selectRecords } from './queries.ts';
import type { LearnerRecords } from './records.ts';

/** The standing that a learner's cohorts count. It is the same in all of them. */
export interface CohortStanding {
  names: readonly string[];
  standing: Standing;
}

export interface Progress {
  read: LearnerRecords;
  /** The catalogue, with this learner's own limits. */
  katas: readonly Kata[];
  standing: Standing;
  /** Null outside a cohort. */
  cohort: CohortStanding | null;
  /**
   * The requirements in the order in which their katas are due. In a cohort, these and the dates follow its count,
   * because work that meets that count also meets the learner's own.
   */
  byDate: readonly RequirementStanding[];
  /** By slug, for the katas that the learner still owes. A variant is owed until a pass counts. */
  dates: Readonly<Record<string, NextDate>>;
  /** Whether `dates` come from several cohorts. */
  mixed: boolean;
}

/** Reads the actor's own progress. `at` decides which dates are still ahead. */
export async function selectProgress(actor: Actor, at: Date = now()): Promise<Progress> {
  const [read, katas, { next, mixed }, cohorts] = await Promise.all([
    selectRecords(actor),
    selectOwnKatas(actor),
    selectNextDates(actor, at),
    listOwnCohorts(actor.id),
  ]);
  const names = cohorts.map(({ name }) => name);
  const standing = standingOf(read.records, katas);
  const cohort = names.length > 0 ? { names, standing: standingOf(forCohort(read.records), katas) } : null;
  const { requirements } = cohort?.standing ?? standing;
  const owed = [
    ...requirements
      .filter(isOwed)
      .flatMap(({ requirement }) => (requirement.katas.length === 1 ? requirement.katas : [])),
    ...katas.filter(isVariant).flatMap(({ slug }) => (passesThatCount(read.records, slug).length === 0 ? slug : [])),
  ];
  const dates = Object.fromEntries(Object.entries(next).filter(([kata]) => owed.includes(kata)));
  return { read, katas, standing, cohort, byDate: inOrderOfDates(requirements, dates), dates, mixed };
}

/** The step that the home page would suggest. */
export async function selectNextStep(actor: Actor): Promise<NextBestStep> {
  const { byDate, katas } = await selectProgress(actor);
  return nextBestStep(byDate, katas);
}
