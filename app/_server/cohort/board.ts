/** An instructor's overview of a cohort, as plain values that a page can pass to the browser. */
import type { RequirementState } from '../../../content/standing/standing.ts';
import type { StuckWords } from '../../../content/trouble/stuck-words.ts';

/** One learner's progress on one requirement, or on a variant, which one pass that counts meets. */
export interface BoardCell {
  state: RequirementState;
  /** The learner has `have` of the `need` passes, analyses or explanations. */
  have: number;
  need: number;
  /** The fastest time that counts, in ms. Null if none counts, and for work written outside an attempt. */
  bestMs: number | null;
  /** The number of judged submissions and submitted texts. */
  tries: number;
  /** How many of the kata's stages hold in the latest try since a pass: "2 of 4". Null if none do. */
  stages: string | null;
  /** Whether the fastest one's text arrived in a single paste. */
  pasted: boolean;
}

export interface BoardRow {
  /** The account's id. */
  id: string;
  name: string;
  /** Whether they have an attempt open. Shown even if they do not share their work. */
  atWork: boolean;
  /** Null if they joined before work was shared and have not agreed to share it. */
  work: {
    /** One for each requirement of the standard, in order. */
    cells: readonly BoardCell[];
    /** One for each variant, in catalogue order. */
    variants: readonly BoardCell[];
    met: number;
    /** When the server last received anything from them, in ms since 1970. Null until they begin. */
    seenMs: number | null;
    /** Why they need help now, most urgent reason first. */
    stuck: readonly StuckWords[];
    /** The overdue katas for which they still owe work, as indexes in `cells` followed by `variants`. */
    late: readonly number[];
  } | null;
}

/** How long learners took to pass a whole kata within its limit, with one time per learner who did. */
export interface KataTimes {
  kata: string;
  limitMs: number;
  /** Ascending. */
  timesMs: readonly number[];
  medianMs: number | null;
}

export interface BrokenRule {
  kata: string;
  /** The rule's id. */
  rule: string;
  /** Code is in backticks. */
  title: string;
  /** `learners` counts those who ever broke it, and `still` those whose latest judged submission still does. */
  learners: number;
  still: number;
  /** The median number of submissions that broke it before the learner fixed it. Null if nobody has fixed it. */
  triesUntilMended: number | null;
}

/** The due date of a kata, in the cohort's time zone. */
export interface BoardDue {
  wall: string;
  /** ms since 1970. */
  atMs: number;
}

export interface Board {
  /** One per requirement and then one per variant, or null if it has no due date. */
  dues: readonly (BoardDue | null)[];
  /** Sorted by name. */
  rows: readonly BoardRow[];
  /** For the required katas and the variants that someone has passed, in catalogue order. */
  times: readonly KataTimes[];
  /** Sorted by how many learners broke them, most first. */
  rules: readonly BrokenRule[];
}
