/** Computes everything on the home page from one read of the learner's work. */
import { ofKata } from '#content/find-words.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { countsLess } from '#content/standing/cohort-count.ts';
import { secondWayFor, type SecondWay } from '#content/standing/distinctions.ts';
import { nextBestStep, stepForKata, type RequirementStep } from '#content/standing/next-best-step.ts';
import type { Standing } from '#content/standing/standing.ts';
import type { WorkItem } from '#content/standing/work.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import type { Violation } from '#contract/verdict/verdict.ts';
import { now } from '#domain/clock.ts';
import type { CourseProgress } from '#server/assignment/course-progress.ts';
import { selectOwnRecord } from '#server/record/queries.ts';
import type { Actor } from '#server/session/actor.ts';
import { selectProgress, type CohortStanding } from '#server/standing/progress.ts';
import { selectOptionalSubmission } from '#server/submission/queries.ts';
import { type KataSummary, summariseKata } from './kata/kata-summary.ts';
import { nextRepetition, nextStep, type Examined, type NextStep } from './next/next-step.ts';

export interface Home {
  /** The catalogue, with this learner's own limits. */
  katas: readonly Kata[];
  /** By slug, for every kata in the catalogue. */
  summaries: Readonly<Record<string, KataSummary>>;
  /** By slug: the step that the course or the standard still needs for each kata, if any. */
  steps: Readonly<Record<string, RequirementStep | null>>;
  standing: Standing;
  /** The names of the learner's cohorts. */
  cohorts: readonly string[];
  /** The cohorts that count less than `standing`. */
  stricter: readonly CohortStanding[];
  next: NextStep;
  /** Null until every requirement is met. `second` is set if Fluent still needs another kind of pass of the kata. */
  repetition: { kata: Kata; dueAt: number; second: SecondWay | null } | null;
  /** The token of the learner's record of completion. */
  record: string | null;
  /** The violation that opens the submission that needs fixing, if it broke a rule. */
  violation: Violation | null;
  /** Newest first. */
  recent: readonly WorkItem[];
  course: CourseProgress;
  /** The one that closes first comes first. */
  exams: readonly Examined[];
  now: Date;
}

export async function loadHome(actor: Actor): Promise<Home> {
  const at = now();
  const [{ read, katas, standing, cohorts, course, agenda }, own] = await Promise.all([
    selectProgress(actor, at),
    selectOwnRecord(actor),
  ]);
  const record = own?.token ?? null;
  const summaries = Object.fromEntries(katas.map((kata) => [kata.slug, summariseKata(kata, read, at)]));
  const step = nextBestStep(agenda.requirements, agenda.katas);
  const exams = Object.values(course.stakes)
    .flat()
    .flatMap((stake) => (stake.exam ? { stake, exam: stake.exam } : []))
    .toSorted((one, other) => one.exam.closes.atMs - other.exam.closes.atMs);
  const next = nextStep({ katas, summaries, work: read.work, step, record, exams });
  const mend = next.kind === 'advance' ? next.mend : null;
  const unlocked = katas.filter(({ slug }) => course.dates[slug]?.kind !== 'locked' && !course.closed.includes(slug));
  const due = standing.next.kind === 'complete' ? nextRepetition({ katas: unlocked, summaries }) : null;
  return {
    katas,
    summaries,
    standing,
    next,
    record,
    course,
    exams,
    steps: Object.fromEntries(katas.map(({ slug }) => [slug, stepForKata(agenda.requirements, agenda.katas, slug)])),
    repetition: due && { ...due, second: secondWayFor(read.work, due.kata, agenda.katas) },
    cohorts: cohorts.map(({ name }) => name),
    stricter: cohorts.filter((cohort) => countsLess(cohort.standing, standing)),
    violation: mend?.outcome === 'failed' && !mend.unfinished ? await firstViolation(actor, mend.id) : null,
    recent: read.work.toReversed(),
    now: at,
  };
}

async function firstViolation(actor: Actor, id: string): Promise<Violation | null> {
  const submission = await selectOptionalSubmission(actor, id);
  if (submission?.state.kind !== 'done') return null;
  const { verdict } = submission.state;
  const first = leadOf(verdict);
  return first ? { ...first, counterexample: ofKata(verdict.kata, first.counterexample) } : null;
}
