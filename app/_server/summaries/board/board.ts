/** An instructor's overview of a cohort, as plain values that a page can pass to the browser. */
import type { Grade } from '#content/course/grade.ts';
import type { StageReached } from '#content/trouble/stage-reached.ts';
import type { StuckWords } from '#content/trouble/stuck-words.ts';

/** A set kata. */
export interface BoardColumn {
  id: string;
  title: string;
  /** The requirement's or the kata's whole title. */
  hint: string;
  kata: string;
  /** The titles of its kata's stages, in order. Empty for written work. */
  stages: readonly string[];
  /** False for a variant that nobody needs in order to be complete (content/course/requirements.ts). */
  counts: boolean;
  /** The address of its room, if it is an exam. */
  room?: string;
  due: BoardDue | null;
  points: number;
}

/** The due date of a kata, in the cohort's time zone. */
interface BoardDue {
  wall: string;
  /** ms since 1970. */
  atMs: number;
}

/** What a learner has submitted towards a requirement. */
export interface Effort {
  /** How many passes or texts count. */
  have: number;
  /** The fastest time that counts, in ms. Null if none counts, and for work written outside an attempt. */
  bestMs: number | null;
  /** The number of judged submissions and submitted texts. */
  tries: number;
  /** Whether the fastest one's text arrived in a single paste. */
  pasted: boolean;
}

/** One learner's progress in one column. A former member's holds only their grade. */
export interface BoardCell
  extends Effort, Pick<Grade, 'state' | 'points' | 'adjusted' | 'missing' | 'lateness' | 'hidden'> {
  /** Among its column's `stages`. */
  stage: StageReached;
  /** Only in an exam's column. `hasPoints` is false while a 0 would only mean "not yet". */
  exam?: { words: string; hasPoints: boolean } | undefined;
}

export interface BoardWork {
  /** One for each column. */
  cells: readonly BoardCell[];
  /** How many of the columns that count are met. */
  met: number;
  points: number;
  /** When the server last received anything from them, in ms since 1970. Null until they begin, and once they leave. */
  seenMs: number | null;
  /** Why they need help now, most urgent reason first. */
  stuck: readonly StuckWords[];
}

export interface BoardRow {
  /** The account's id. */
  id: string;
  name: string;
  /** As on the roster. */
  section: string | null;
  /** Whether they are a former member, whose grades stay. */
  left: boolean;
  /** Whether they have an attempt open. Shown even if they do not share their work. */
  atWork: boolean;
  /** Set if their `work` holds only their exams. */
  examsOnly?: true | undefined;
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
  columns: readonly BoardColumn[];
  /** Sorted by name. */
  rows: readonly BoardRow[];
}

export interface Board extends BoardTable {
  /** Whether learners should have started by now. */
  begun: boolean;
  /** One for each column. */
  times: readonly KataTimes[];
  /** Sorted by how many learners still break them, most first. */
  rules: readonly BrokenRule[];
}
