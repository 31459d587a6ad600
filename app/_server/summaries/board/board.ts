/** An instructor's overview of a cohort, as plain values that a page can pass to the browser. */
import type { Grade } from '#content/course/grade.ts';
import type { StuckWords } from '#content/trouble/stuck-words.ts';

/** An assignment. */
export interface BoardColumn {
  /** Names it in the address of a sorted board. */
  id: string;
  title: string;
  /** The assignment's whole title. */
  hint: string;
  /** False for a variant that nobody needs in order to be complete (content/course/requirements.ts). */
  counts: boolean;
  /** The address of its results, and below it that of its room if it is an exam. */
  results: string;
  room?: string;
  /** When it is due, or else when it closes: in the cohort's time zone, and in ms since 1970. */
  due: { wall: string; atMs: number } | null;
  points: number;
}

/** One learner's grade in one column. */
export interface BoardCell extends Pick<
  Grade,
  'state' | 'points' | 'adjusted' | 'missing' | 'lateness' | 'outside' | 'hidden' | 'exempt' | 'untimed'
> {
  /** Only in an exam's column. `hasPoints` is false while a 0 would only mean "not yet". */
  exam?: { words: string; hasPoints: boolean } | undefined;
}

export interface BoardWork {
  /** One for each column. */
  cells: readonly BoardCell[];
  /** How many of the columns that count are met, or not asked of them. */
  met: number;
  points: number;
  /** When the server last received anything from them, in ms since 1970. Null until they begin, and once they leave. */
  seenMs: number | null;
  /** Why they need help now, most urgent reason first. */
  stuck: readonly StuckWords[];
  /** "0 of 90 points so far." Null unless they are far behind their class. */
  behind: string | null;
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

export interface BrokenRule {
  /** The rule's id. */
  rule: string;
  /** Code is in backticks. */
  title: string;
  /** `learners` counts those who ever broke it, and `still` those whose latest judged submission still does. */
  learners: number;
  still: number;
  /** The median number of submissions that broke it before the learner fixed it. Null if nobody has fixed it. */
  triesUntilMended: number | null;
  /** The commonest mistakes that verdicts name behind it, counted likewise. Code is in backticks. */
  mistakes: readonly { headline: string; learners: number; still: number }[];
}

/** What to teach next: the rules that learners break in one homework. */
export interface Lesson {
  assignment: string;
  kata: string;
  title: string;
  /** A wall-clock time. */
  due: string | null;
  /** Whether no other open homework is due before it. */
  isNext: boolean;
  /** Sorted by how many learners still break them, most first. */
  rules: readonly BrokenRule[];
}

export interface BoardTable {
  /** By date. */
  columns: readonly BoardColumn[];
  /** Sorted by name. */
  rows: readonly BoardRow[];
}

export interface Board extends BoardTable {
  /** Whether learners should have started by now. */
  begun: boolean;
  /** Whether a learner has submitted anything for one of the course's katas. */
  hasSubmissions: boolean;
  /** Null until somebody has tried a homework since it opened. */
  lesson: Lesson | null;
}
