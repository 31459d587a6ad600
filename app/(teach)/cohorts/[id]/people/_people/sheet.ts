/** A roster being imported: the rows that are ready, those to fix first, and what the import will do. */
import { compareRoster, stateOf } from '../../../../../_server/roster/compare.ts';
import type { RowState } from '../../../../../_server/roster/compare.ts';
import type { Person } from '../../../../../_server/roster/person.ts';
import { findProblems } from '../../../../../_server/roster/problems.ts';
import type { Problem } from '../../../../../_server/roster/problems.ts';
import type { Reading, RosterRow } from '../../../../../_server/roster/row.ts';

export interface Sheet extends Omit<Reading, 'rows'> {
  /** The file's name, or null for pasted text. */
  file: string | null;
  ready: RosterRow[];
  /** Rows that had a problem. They stay here once fixed, because removing a row during typing would lose the focus. */
  mend: MendRow[];
  /** Whether the list is the whole cohort. Null until the user says. */
  whole: boolean | null;
  /** Numbers of the rows that are a different person from the known one of the same name. */
  namesakes: readonly number[];
}

export interface MendRow extends RosterRow {
  leftOut: boolean;
}

const instructorsOf = (people: readonly Person[]): Set<string> =>
  new Set(people.flatMap(({ place, account }) => (place === 'instructor' && account ? [account.email] : [])));

export function openSheet(file: string | null, { rows, ...reading }: Reading, people: readonly Person[]): Sheet {
  const problems = findProblems(rows, instructorsOf(people));
  const ready = rows.filter((_, index) => problems[index] === null);
  const mend = rows.filter((_, index) => problems[index] !== null).map((row) => ({ ...row, leftOut: false }));
  return { file, ...reading, ready, mend, whole: null, namesakes: [] };
}

export interface Review {
  /** The problem of each row in `mend`. Null if it is fixed or left out. */
  problems: (Problem | null)[];
  /** How many rows still have a problem. */
  bad: number;
  /** What will be imported. */
  rows: RosterRow[];
  /** What happens to each row, surprising changes first. */
  states: { row: RosterRow; state: RowState; person: Person | null }[];
  /** Rows matched by name to people whom the cohort knows by another email, unless the user says otherwise. */
  moved: { row: RosterRow; person: Person }[];
  missing: Person[];
  whole: boolean;
}

const order: readonly RowState[] = ['moved', 'renamed', 'left', 'new', 'invited', 'here'];

export function reviewSheet({ ready, mend, whole, namesakes }: Sheet, people: readonly Person[]): Review {
  const kept = mend.filter(({ leftOut }) => !leftOut);
  // Rows without a problem come first, so that a duplicate email is reported on the edited row.
  const all = [...ready, ...kept.map(({ row, name, email }) => ({ row, name, email }))];
  const found = findProblems(all, instructorsOf(people)).slice(ready.length);
  const problems = mend.map((row) => (row.leftOut ? null : (found[kept.indexOf(row)] ?? null)));
  const bad = problems.filter((problem) => problem !== null).length;
  const sound = all.filter((_, index) => index < ready.length || found[index - ready.length] === null);
  const named = compareRoster(sound, people).known;
  const moved = sound.flatMap((row, index) => {
    const person = named[index] ?? null;
    return person && stateOf(row, person) === 'moved' ? { row, person } : [];
  });
  const rows = sound.map((row) => (namesakes.includes(row.row) ? { ...row, namesake: true } : row));
  const { known, missing } = compareRoster(rows, people);
  const states = rows
    .map((row, index) => ({ row, state: stateOf(row, known[index]!), person: known[index]! }))
    .toSorted((one, other) => order.indexOf(one.state) - order.indexOf(other.state) || one.row.row - other.row.row);
  // A list that names few existing people is taken as an addition.
  const stayed = known.filter((person) => person?.invitation).length;
  return { problems, bad, rows, states, moved, missing, whole: whole ?? stayed >= missing.length };
}
