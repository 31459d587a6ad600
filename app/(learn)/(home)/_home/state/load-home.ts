/** Computes everything on the home page from one read of the learner's work. */
import { ofKata } from '#content/find-words.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { readShippedMaterial } from '#content/kata-files/material.ts';
import { isFluent } from '#content/standing/fluent.ts';
import type { Earner } from '#content/standing/awards.ts';
import { isAskedFor, stepForKata } from '#content/standing/next-best-step.ts';
import { dueRepeat, nextStepOf, type RepeatLink } from '#content/standing/next-step.ts';
import { requiredKatas } from '#content/standing/required-katas.ts';
import type { NextBestStep, Standing } from '#content/standing/standing.ts';
import type { SubmissionItem } from '#content/standing/work.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { showsUnwritten } from '#contract/verdict/lesson.ts';
import { asLesson } from '#contract/verdict/steps.ts';
import type { Violation } from '#contract/verdict/verdict.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';
import type { CourseProgress } from '#server/cohorts/assignment/course-progress.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectOwnRecord } from '#server/summaries/record/records.ts';
import { selectProgress } from '#server/work/standing/progress.ts';
import { type KataSummary, summariseKata } from './kata-summary.ts';
import { nextStep, type NextStep } from './next-step.ts';

export interface Home extends Earner {
  /** Ours and the courses' own, with this learner's limits. */
  katas: readonly Kata[];
  /** By slug, for each of `katas`. */
  summaries: Readonly<Record<string, KataSummary>>;
  /** By slug: the step that the course or the standard still needs for each kata, if any. */
  needed: Readonly<Record<string, NextBestStep | null>>;
  standing: Standing;
  /** In a course without clocks, or without all its katas, "Required" would read as the course's demand. */
  showsStandard: boolean;
  next: NextStep;
  /** A solved kata that is due to be repeated. */
  repeat: RepeatLink | null;
  /** Null until the standard is met. `record` is the token of the learner's record of completion. */
  complete: { record: string | null } | null;
  /** The violation that opens the submission that needs fixing, if it broke a rule in a step that was tried. */
  violation: Violation | null;
  /** The title of the step that this submission has reached in practice. Code is in backticks. */
  stepTitle: string | null;
  course: CourseProgress;
}

export async function loadHome(actor: Actor): Promise<Home> {
  const progress = await selectProgress(actor);
  const { read, scores, katas, standing, course, studyPlan, at } = progress;
  const summaries = Object.fromEntries(katas.map((kata) => [kata.slug, summariseKata(kata, read, at)]));
  const next = nextStep({ katas, summaries, work: read.work, step: nextStepOf(progress), exams: course.exams });
  const mend = next.kind === 'advance' ? next.mend : null;
  function neededFor(slug: string): NextBestStep | null {
    const step = stepForKata(studyPlan.requirements, studyPlan.katas, slug)?.step ?? null;
    // Beside homework without a clock, a step of the standard's would read as a condition for its points.
    const isUntimed = studyPlan.katas.some((kata) => kata.slug === slug && kata.isUntimed);
    return step && isUntimed && !isAskedFor(step, studyPlan.katas) ? null : step;
  }
  const asked = new Set(studyPlan.requirements.flatMap(({ requirement }) => requirement.katas));
  const isComplete = standing.met === standing.requirements.length;
  return {
    katas,
    summaries,
    standing,
    showsStandard: !course.untimed && (!studyPlan.inCourse || requiredKatas.every((slug) => course.set.includes(slug))),
    next,
    complete: isComplete ? { record: (await selectOwnRecord(actor))?.token ?? null } : null,
    course,
    needed: Object.fromEntries([...asked].map((slug) => [slug, neededFor(slug)])),
    repeat: next.kind === 'advance' ? dueRepeat(progress, next.step.kata) : null,
    violation: mend?.outcome === 'failed' && !mend.unfinished ? await firstViolation(actor, mend.id) : null,
    stepTitle: mend && (await stepTitleOf(mend)),
    work: read.work,
    scores,
    isFluent: isFluent(read.work, katas),
  };
}

async function firstViolation(actor: Actor, id: string): Promise<Violation | null> {
  const submission = await selectOptionalSubmission(asViewer(actor), id);
  if (submission?.state.kind !== 'done') return null;
  const { verdict, lesson } = submission.state;
  if (showsUnwritten(verdict, lesson)) return null;
  const first = leadOf(asLesson(verdict));
  return first ? { ...first, counterexample: ofKata(verdict.kata, first.counterexample) } : null;
}

/** Null if the kata has other steps now. A cohort's own kata would cost statements, so its step goes by its number. */
async function stepTitleOf({ kata, language, steps }: SubmissionItem): Promise<string | null> {
  if (!steps || isOwnKata(kata)) return null;
  const today = (await readShippedMaterial(kata)).textsIn(language).steps;
  return today.length === steps.of ? today[steps.passed]!.title : null;
}
