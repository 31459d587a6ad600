/** The roles that the access tables distinguish, in the order of a row's cells. All but the first are signed in. */
export const roles = [
  'signed out',
  /** A learner who shares their work with a cohort. Every row is about this learner's things. */
  'owner',
  /** Another learner of the same cohort. */
  'classmate',
  /** Instructs the owner's cohort. */
  'instructor',
  /** Instructs another cohort. */
  'stranger',
  /** Runs the installation, and instructs nobody. */
  'operator',
  /** The owner's instructor, when the owner has not agreed to share their work (app/_server/cohort/sharing.ts). */
  'unagreed',
] as const;

export type Role = (typeof roles)[number];

/** A cell for each role. */
export type Row<Cell> = readonly [Cell, Cell, Cell, Cell, Cell, Cell, Cell];

/** A row in which every role gets `usual`, apart from the exceptions. */
export const rowOf = <Cell>(usual: Cell, exceptions: Partial<Record<Role, Cell>> = {}): Row<Cell> =>
  roles.map((role) => exceptions[role] ?? usual) as unknown as Row<Cell>;

/** Exceptions for `rowOf`: these roles get `cell`. */
export const all = <Cell>(some: readonly Role[], cell: Cell): Partial<Record<Role, Cell>> =>
  Object.fromEntries(some.map((role) => [role, cell]));

/** The roles that may manage the owner's cohort. */
export const managers: readonly Role[] = ['instructor', 'operator', 'unagreed'];
/** The roles that may read the owner's attempts and submissions. */
export const readers: readonly Role[] = ['owner', 'instructor', 'operator'];
