/** The roles that the access tables distinguish, in the order of a row's cells. All but the first are signed in. */
export const roles = [
  'signed out',
  /** A learner who shares their work with a cohort. Every row is about this learner's things. */
  'owner',
  /** Another learner of the same cohort. */
  'classmate',
  /** Instructs the owner's cohort. */
  'instructor',
  /** An assistant in the owner's cohort. */
  'assistant',
  /** Instructs another cohort. */
  'stranger',
  /** Runs the installation, and instructs nobody. */
  'operator',
  /**
   * The owner's instructor, when the owner has not agreed to share their work (domain/work/access/sharing.ts).
   */
  'unagreed',
] as const;

export type Role = (typeof roles)[number];

/** The ways in which an account can ask while it sits an exam. They replace whichever role it has otherwise. */
export const examRoles = [
  /** The exam's session, about the exam's own kata, attempt, draft, submission or run. */
  'seated',
  /** The exam's session, about anything else, such as earlier work. */
  'straying',
  /** Another session of the account, which no instructor has admitted. */
  'waiting',
  /** One of the account's tokens. Outside the API, it counts as signed out. */
  'token',
] as const;

export type ExamRole = (typeof examRoles)[number];

/** A cell for each role, and the exam roles that get through. A page sends the others to `/exam`, and the rest refuse. */
export type Row<Cell> = readonly [Cell, Cell, Cell, Cell, Cell, Cell, Cell, Cell] & {
  readonly duringExam: readonly ExamRole[];
};

const letThrough = <Cell>(cells: readonly Cell[], duringExam: readonly ExamRole[]): Row<Cell> =>
  Object.assign([...cells], { duringExam }) as unknown as Row<Cell>;

/** A row in which every role gets `usual`, apart from the exceptions. It is closed during an exam. */
export const rowOf = <Cell>(usual: Cell, exceptions: Partial<Record<Role, Cell>> = {}): Row<Cell> =>
  letThrough(
    roles.map((role) => exceptions[role] ?? usual),
    [],
  );

/** A learner needs this row to sit an exam. Its code asks for a `'seated'` actor, and keeps them to their seat. */
export const partOfExam = <Cell>(row: Row<Cell>): Row<Cell> => letThrough(row, ['seated']);

/** An exam does not close this row, so it must show nothing that helps with one. */
export const despiteExam = <Cell>(row: Row<Cell>): Row<Cell> => letThrough(row, examRoles);

/** Exceptions for `rowOf`: these roles get `cell`. */
export const all = <Cell>(some: readonly Role[], cell: Cell): Partial<Record<Role, Cell>> =>
  Object.fromEntries(some.map((role) => [role, cell]));

/** The roles that may change the course and the staff of the owner's cohort. */
export const leaders: readonly Role[] = ['instructor', 'operator', 'unagreed'];
/** The roles that may manage that cohort. */
export const managers: readonly Role[] = [...leaders, 'assistant'];
/** The roles that may read the owner's attempts and submissions. */
export const readers: readonly Role[] = ['owner', 'instructor', 'assistant', 'operator'];
