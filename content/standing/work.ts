/** The inputs to a standing: a learner's submitted work and its outcomes, as plain values. */
import type { End, Mode } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import type { ShownOutcome } from '#contract/verdict/shown-outcome.ts';
import type { StepsPassed } from '#contract/verdict/steps.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { Marks } from '../prose/rubric.ts';

/** One attempt of a kata. */
export interface AttemptItem {
  id: string;
  kata: string;
  incident: string | null;
  mode: Mode;
  /** 1, 2, 3… among the learner's attempts of the kata. */
  number: number;
  startedAt: Date;
  /** Includes extra time, but not the grace period. Null in practice. */
  deadlineAt: Date | null;
  /** Only in an exam: later work may earn the exam's points, but counts for nothing else. */
  standardDeadlineAt?: Date | null;
  endedAt: Date | null;
  /** Null while it is open. */
  end: End | null;
}

/** What pages say about a verdict. A grade needs none of it, so a read of many learners leaves it out. */
export interface VerdictDetails {
  /** Set if nothing is wrong but stages that are not started. Pages show it in place of `outcome`. */
  unfinished?: Exclude<ShownOutcome, Verdict['kind']>;
  /** "2 of 5 stages passed", or in practice "2 of 9 steps passed". Pages show it in place of "Failed". */
  headway?: string;
  /** Only in practice, and unless every step passes. */
  steps?: StepsPassed;
  /** Set if it fails only because the step after a new one is unwritten. */
  gainedStep?: true;
  /** The headline that the verdict opens with, the stages not started, or the error. Code is in backticks. */
  headline: string | null;
  /** The suite's content hash, and below it the hash of every event. Both are null until judged. */
  suite: string | null;
  traceHash: string | null;
  /** Ids of the bonus rules that held. */
  bonus: readonly string[];
}

/** Submitted code. */
export interface SubmissionItem extends Partial<VerdictDetails> {
  kind: 'submission';
  id: string;
  kata: string;
  attempt: AttemptItem;
  at: Date;
  /** From the start of the attempt to `at`, as the clock showed it. */
  usedMs: number;
  language: Language;
  outcome: Verdict['kind'] | 'queued' | 'running';
  /** Set if only this part of the kata was judged, as in clocks from memory. */
  part: string | null;
  /** How many of today's stages earn their share. Absent if it passed, or none does. */
  held?: number;
  /** How much of its text arrived at once (arrival.ts). Null if it was submitted before this was recorded. */
  pastedPercent: number | null;
}

/** The person who accepted or returned prose: an instructor, or the writer if they are in no cohort. Grades need no name. */
export type Reviewer = { kind: 'instructor'; name?: string } | { kind: 'writer' };

interface Assessed {
  at: Date;
  by: Reviewer;
}

export type ReviewState =
  /** The deadline submitted it before it passed the structural checks. It is kept, but not reviewed. */
  | { kind: 'incomplete' }
  /** `selfAssessed`: its writer accepted it, which is not enough for a cohort (cohort-count.ts). */
  | { kind: 'waiting'; for: Reviewer['kind']; selfAssessed?: true }
  /** Only a reviewer could accept this analysis, and it has none. */
  | { kind: 'missed' }
  /** `alsoReturned`: an instructor still asks for a new version. Only their cohort counts that. */
  | ({ kind: 'accepted'; alsoReturned?: true } & Assessed)
  /** `byCohort`: the cohort that is counting has returned it. */
  | ({ kind: 'returned'; byCohort?: true } & Assessed);

export interface InstructorReview extends Assessed {
  outcome: 'accepted' | 'returned';
  /** The cohorts whose points it decides. One from an earlier version may have none. */
  cohortIds: readonly string[];
  /** Only on an analysis or an argument. */
  marks?: Marks | undefined;
}

/** Submitted prose. Each revision is an item of its own. */
export interface WritingItem {
  kind: 'analysis' | 'argument' | 'explanation';
  id: string;
  kata: string;
  incident: string | null;
  /** Set if the incident is personal, and has the same link as the one with this slug. */
  sameAs?: string;
  /** Null for an explanation, which is written outside any attempt. */
  attempt: AttemptItem | null;
  at: Date;
  /** From the start of the attempt to `at`; null for an explanation. */
  usedMs: number | null;
  words: number;
  /** Set if its writer had seen the key when they submitted it. That affects points, but not the standard. */
  afterKey?: true;
  /** An explanation's text, which a grade does not need. Null for other kinds. */
  sentence?: string | null;
  /** The latest review's state, except that a return does not undo the writer's own acceptance. */
  review: ReviewState;
  /** Oldest first. Each cohort picks its own from them. */
  reviews: readonly InstructorReview[];
  /** Only as a cohort sees it: the marks that it counts. `byCohort`: its own instructor gave them. */
  marking?: { marks: Marks; byCohort: boolean } | undefined;
}

export type WorkItem = SubmissionItem | WritingItem;

/** Analyses for which this is equal count once. */
export const countedIncident = ({ sameAs, incident }: WritingItem): string | null => sameAs ?? incident;
