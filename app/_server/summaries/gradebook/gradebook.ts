/** A cohort's gradebook, before it is laid out as a file. */
import type { Assignment } from '#content/course/course.ts';
import type { Grade } from '#content/course/grade.ts';

interface GradebookAssignment extends Pick<Assignment, 'id' | 'kata' | 'title' | 'points'> {
  /** The slug in its kata's kata.json, if that is the cohort's own. */
  kataName?: string | undefined;
}

export interface Gradebook {
  /** For files and the API, in the course's order: each kata's first assignment comes before any further one. */
  assignments: readonly GradebookAssignment[];
  /** The IANA name of the cohort's zone. */
  zone: string;
  /** When it was read or the cohort was archived, in ms since 1970. */
  atMs: number;
  /** By name. */
  rows: readonly GradebookRow[];
}

/** The roster says who someone is, if it has them: learners choose their own names and addresses. */
export interface Student {
  /** Their account's id, or their invitation's if they have not joined. */
  id: string;
  studentId: string | null;
  /** Their login on the learning platform. */
  username: string | null;
  section: string | null;
  name: string;
  email: string;
  /** Whether the cohort has a roster, and its latest import lacks them. */
  offRoster: boolean;
  /** Whether any import has listed them. If not, only they vouch for their address. */
  invited: boolean;
  /** Whether they left or were dismissed. Their grades stay, unless they gave the earlier consent. */
  left: boolean;
}

/** Why someone has no grades. That is not the same as having no points. */
export type Ungraded = 'not joined' | 'left' | 'not shared';

/** `grades` has one entry per assignment. */
export type GradedRow = Student & { grades: readonly Grade[] };
export type GradebookRow = GradedRow | (Student & { ungraded: Ungraded });

export const isGraded = (row: GradebookRow): row is GradedRow => 'grades' in row;
