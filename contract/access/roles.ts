/** Those whom the tables of who may do what tell apart, in the order of their columns. All but the first are signed in. */
export const roles = [
  'signed out',
  /** Somebody who learns in a cohort and shares their work there: what every row is about is theirs. */
  'owner',
  /** Another learner of the same cohort. */
  'classmate',
  /** Instructs the owner's cohort. */
  'instructor',
  /** Instructs another cohort. */
  'stranger',
  /** Runs the installation, and instructs nobody. */
  'operator',
  /** The owner's instructor, where the owner has not agreed to share their work (app/_server/cohort/sharing.ts). */
  'unagreed',
] as const;

export type Role = (typeof roles)[number];

/** A cell for each role. */
export type Row<Cell> = readonly [Cell, Cell, Cell, Cell, Cell, Cell, Cell];
