/** What an instructor sees of a cohort at a glance, as plain values that a page can hand to the browser. */
import type { RequirementState } from '../../../content/standing/standing.ts';
import type { StuckWords } from '../../../content/trouble/stuck-words.ts';

/** A learner against one requirement. */
export interface BoardCell {
  state: RequirementState;
  /** How much of it is there: `have` of `need` passes, analyses, explanations. */
  have: number;
  need: number;
  /** The fastest that counts, in ms; null where none does, and for what is written at leisure. */
  bestMs: number | null;
  /** Submissions that were judged, and texts that were handed in. */
  tries: number;
  /** The text of the fastest arrived in one paste. */
  pasted: boolean;
}

export interface BoardRow {
  /** Of the account. */
  id: string;
  name: string;
  /** Whether they share their work or not. */
  atWork: boolean;
  /** Null: they joined before work was shared, and have not agreed to it. */
  work: {
    /** One for each requirement of the standard, in order. */
    cells: readonly BoardCell[];
    met: number;
    /** When anything of theirs last reached the server, in ms since 1970; null before they began. */
    seenMs: number | null;
    /** Why they need somebody now, the most urgent first. */
    stuck: readonly StuckWords[];
    /** Places in `cells` whose kata was due before now, and of which something is still owed. */
    late: readonly number[];
  } | null;
}

/** How long learners took to pass a kata within its time, one figure for each who did. */
export interface KataTimes {
  kata: string;
  limitMs: number;
  /** Ascending. */
  timesMs: readonly number[];
  medianMs: number | null;
}

export interface BrokenRule {
  kata: string;
  /** Its id. */
  rule: string;
  /** Learners who broke it ever, and those whose latest judged submission of the kata still does. */
  learners: number;
  still: number;
  /** Submissions that broke it until one of the same learner did not, the median of those who got there; null where nobody did. */
  triesUntilMended: number | null;
}

/** When the kata of a requirement is due, as the cohort's clock shows it. */
export interface BoardDue {
  wall: string;
  /** ms since 1970. */
  atMs: number;
}

export interface Board {
  /** One for each requirement; null where none is set. */
  dues: readonly (BoardDue | null)[];
  /** By name. */
  rows: readonly BoardRow[];
  /** Of the katas with a clock, in the order of the catalogue. */
  times: readonly KataTimes[];
  /** Those that most learners broke first. */
  rules: readonly BrokenRule[];
}
