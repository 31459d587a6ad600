/** A learner's standing against the completion standard, as `standingOf` (standard.ts) returns it. */
import type { Kata } from '../kata-definition/kata.ts';
import type { Requirement } from '../kata-definition/requirement.ts';
import type { AttemptItem, ReviewState, SubmissionItem, WritingItem } from './work.ts';

/** A kata as a learner's courses see it. They require their assignments' katas, and no step begins a locked one. */
export type PlannedKata = Kata & {
  isLocked?: boolean;
  /** Its homework has no clock, and so asks for nothing of the standard's, not even the sentence. */
  isUntimed?: boolean;
};

/** Why a piece of work is shown but not counted. */
export type WhyNot =
  | 'practice'
  | 'overtime'
  | 'given-up'
  | 'not-passed'
  | 'being-judged'
  | 'our-fault'
  | 'no-argument'
  | 'argument-in-overtime'
  | 'argument-too-short'
  | 'incomplete'
  | 'missed'
  | 'returned'
  | 'same-incident'
  | 'not-written';

export type Counting = { kind: 'counts' } | { kind: 'waits' } | { kind: 'does-not-count'; why: WhyNot };

/** An attempt of a coding kata, represented by its first passing submission, or else its last. */
export interface AttemptEvidence {
  kind: 'attempt';
  counting: Counting;
  attempt: AttemptItem;
  submission: SubmissionItem;
  /** The argument submitted with it, if the requirement asks for one. */
  argument: WritingItem | null;
}

/** An attempt on an incident, covering every version submitted for it. */
export interface AnalysisEvidence {
  kind: 'analysis';
  counting: Counting;
  attempt: AttemptItem;
  incident: string;
  /** The version to show: the accepted one, or else the latest. */
  writing: WritingItem;
  /** From the start of the attempt to its first submission. */
  usedMs: number;
}

export interface ExplanationEvidence {
  kind: 'explanation';
  counting: Counting;
  kata: string;
  /** The accepted version, or else the latest. Null if none was written. */
  writing: WritingItem | null;
}

export type Evidence = AttemptEvidence | AnalysisEvidence | ExplanationEvidence;

/** `in-review`: not met, but work that would count awaits review. `partly`: some work counts. */
export type RequirementState = 'met' | 'in-review' | 'partly' | 'open';

export interface RequirementStanding {
  requirement: Requirement;
  state: RequirementState;
  /** Progress, as `have` of `need` passes, analyses or explanations. */
  have: number;
  need: number;
  /** Counted evidence, best first, then evidence awaiting review, then the rest, newest first. */
  evidence: readonly Evidence[];
  /** One sentence on the work that is left. Null once the requirement is met. */
  missing: string | null;
  /** Set by a course whose points depend on an attempt. `urgent`: they are nearly due. `again`: a pass came too early. */
  clock?: 'needed' | 'urgent' | 'again';
  /** Set if that attempt needs no clock. */
  untimed?: true;
  /** When the first of those points are due, or close if they have no due time. */
  dueMs?: number;
}

/** The step that advances a standing most, with its button's label and link. A link never starts the clock. */
export interface NextBestStep {
  kind: 'begin' | 'resume' | 'assess' | 'revise' | 'explain' | 'play' | 'wait' | 'complete';
  /** Null if the step concerns no single kata. */
  kata: string | null;
  /** The step's heading. */
  title: string;
  text: string;
  act: string;
  href: string;
}

export interface Standing {
  /** In the order of the standard. */
  requirements: readonly RequirementStanding[];
  met: number;
  /** How many pieces of prose wait for a review that could make them count. */
  waiting: number;
}

/** Whether prose counts by its review alone. */
export function countingOf(review: ReviewState): Counting {
  switch (review.kind) {
    case 'accepted':
      return { kind: 'counts' };
    case 'waiting':
      return { kind: 'waits' };
    case 'incomplete':
    case 'missed':
    case 'returned':
      return { kind: 'does-not-count', why: review.kind };
  }
}

/** No instructor will review it, so its writer has to assess it. */
export const awaitsWriter = ({ review }: WritingItem): boolean => review.kind === 'waiting' && review.for === 'writer';
