/** What a page needs to suggest a next step: the learner's standing, their own time limits and their cohorts' dates. */
import type { Kata } from '../../../content/kata.ts';
import { nextBestStep } from '../../../content/standing/next-best-step.ts';
import { standingOf } from '../../../content/standing/standard.ts';
import type { NextBestStep, RequirementStanding, Standing } from '../../../content/standing/standing.ts';
import type { Actor } from '../account/actor.ts';
import { inOrderOfDates, isOwed, type NextDate } from '../assignment/next-date.ts';
import { selectNextDates } from '../assignment/select-next-dates.ts';
import { now } from '../../../records/clock.ts';
import { selectOwnKatas } from '../extra-time/queries.ts';
import { selectRecords } from './queries.ts';
import type { LearnerRecords } from './records.ts';

export interface Progress {
  read: LearnerRecords;
  /** The catalogue, with this learner's own limits. */
  katas: readonly Kata[];
  standing: Standing;
  /** The requirements in the order in which their katas are due. */
  byDate: readonly RequirementStanding[];
  /** By slug, for the katas that the learner still owes. */
  dates: Readonly<Record<string, NextDate>>;
  /** Whether `dates` come from several cohorts. */
  mixed: boolean;
}

/** Reads the actor's own progress. `at` decides which dates are still ahead. */
export async function selectProgress(actor: Actor, at: Date = now()): Promise<Progress> {
  const [read, katas, { next, mixed }] = await Promise.all([
    selectRecords(actor),
    selectOwnKatas(actor),
    selectNextDates(actor, at),
  ]);
  const standing = standingOf(read.records, katas);
  const owed = standing.requirements
    .filter(isOwed)
    .flatMap(({ requirement }) => (requirement.katas.length === 1 ? requirement.katas : []));
  const dates = Object.fromEntries(Object.entries(next).filter(([kata]) => owed.includes(kata)));
  return { read, katas, standing, byDate: inOrderOfDates(standing.requirements, dates), dates, mixed };
}

/** The step that the home page would suggest. */
export async function selectNextStep(actor: Actor): Promise<NextBestStep> {
  const { byDate, katas } = await selectProgress(actor);
  return nextBestStep(byDate, katas);
}
