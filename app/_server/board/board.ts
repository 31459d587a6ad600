/** An instructor's overview of a cohort, as plain values that a page can pass to the browser. */
import type { Lateness } from '#content/course/due.ts';
import type { RequirementState } from '#content/standing/standing.ts';
import type { StageReached } from '#content/trouble/stage-reached.ts';
import type { StuckWords } from '#content/trouble/stuck-words.ts';

/** If there is no room for all of its columns, the board shows the variants apart. */
export type ColumnSet = 'standard' | 'variants';

/** A kata, a variant or the explanations. */
export interface BoardColumn {
  id: string;
  title: string;
  /** The requirement's or the variant's whole title. */
  hint: string;
  set: ColumnSet;
  /** Null for the explanations. */
  kata: string | null;
  /** The titles of its kata's stages, in order. Empty for written work. */
  stages: readonly string[];
  /** False for a variant that is shown, but that nobody needs in order to be complete. */
  counts: boolean;
  due: BoardDue | null;
  /** Null for the explanations, and in a course without points. */
  points: number | null;
}

/** The due date of a kata, in the cohort's time zone. */
export interface BoardDue {
  wall: string;
  /** ms since 1970. */
  atMs: number;
}

/** One learner's progress in one column. */
export interface BoardCell {
  /** In a course with points, a kata is met only once it has earned them. */
  state: RequirementState;
  /** The learner has `have` of the `need` passes, analyses or explanations. */
  have: number;
  need: number;
  /** The fastest time that counts, in ms. Null if none counts, and for work written outside an attempt. */
  bestMs: number | null;
  /** The number of judged submissions and submitted texts. */
  tries: number;
  /** Among its column's `stages`. */
  stage: StageReached;
  /** Whether the fastest one's text arrived in a single paste. */
  pasted: boolean;
  lateness: Lateness;
}

export interface BoardWork {
  /** One for each column. */
  cells: readonly BoardCell[];
  /** How many of the columns that count are met. */
  met: number;
  /** Null in a course without points. */
  points: number | null;
  /** When the server last received anything from them, in ms since 1970. Null until they begin. */
  seenMs: number | null;
  /** Why they need help now, most urgent reason first. */
  stuck: readonly StuckWords[];
}

export interface BoardRow {
  /** The account's id. */
  id: string;
  name: string;
  /** Whether they have an attempt open. Shown even if they do not share their work. */
  atWork: boolean;
  /** Null if they joined before work was shared and have not agreed to share it. */
  work: BoardWork | null;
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

export interface BoardTable {
  /** Whether the columns are the completion standard's, because the cohort has no course of its own. */
  isStandard: boolean;
  columns: readonly BoardColumn[];
  /** Sorted by name. */
  rows: readonly BoardRow[];
}

export interface Board extends BoardTable {
  /** Whether learners should have started by now. */
  begun: boolean;
  /** For the katas that count and the optional variants that someone has passed, in catalogue order. */
  times: readonly KataTimes[];
  /** Sorted by how many learners still break them, most first. */
  rules: readonly BrokenRule[];
}
