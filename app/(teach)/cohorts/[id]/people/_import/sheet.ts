/** A roster being imported: what was read, what the instructor changed, and what the import will do. */
import { byAddress, compareRoster, mayDrop, stateOf, type RowState } from '#contract/roster/compare.ts';
import type { Person } from '#contract/roster/person.ts';
import { findProblems, type Problem } from '#contract/roster/problems.ts';
import type { Choice, Reading, ReadRow, RosterRow } from '#contract/roster/row.ts';

export type Edit = Partial<Record<Problem['field'], string>>;

export interface Sheet {
  /** The file's name, or null for pasted text. */
  file: string | null;
  reading: Reading;
  choice: Choice;
  /** The fields typed over, by row number. Such a row keeps its inputs, because removing them would lose the focus. */
  edits: Readonly<Record<number, Edit>>;
  /** The instructor's own decisions, by row number. Without one, a row is skipped if it was set aside. */
  skipped: Readonly<Record<number, boolean>>;
  /** Whether the list is the whole cohort. Null until the user says. */
  whole: boolean | null;
  /** Numbers of the rows that are a different person from the known one of the same name. */
  namesakes: readonly number[];
  /** Whether the user has chosen not to email the new people. */
  withoutMail?: boolean;
}

/** `before` is the same list under other columns. Its edits stay, as long as their row numbers mean the same. */
export function openSheet(file: string | null, reading: Reading, choice: Choice = {}, before?: Sheet): Sheet {
  const numbers = ({ rows, sheets }: Reading) => `${sheets?.taken} ${rows.map(({ row }) => row).join()}`;
  if (before && numbers(before.reading) === numbers(reading)) return { ...before, reading, choice };
  return {
    file,
    reading,
    choice,
    edits: {},
    skipped: {},
    whole: null,
    namesakes: [],
    withoutMail: before?.withoutMail,
  };
}

export const withEdit = (sheet: Sheet, row: number, edit: Edit): Sheet => ({
  ...sheet,
  edits: { ...sheet.edits, [row]: { ...sheet.edits[row], ...edit } },
});

export function withSkipped(sheet: Sheet, lines: readonly Line[], skip: boolean): Sheet {
  const opened = lines.filter(({ outcome }) => outcome.kind === 'problem').map(({ row }) => [row.row, {}] as const);
  const skipped = Object.fromEntries(lines.map(({ row }) => [row.row, skip]));
  return {
    ...sheet,
    edits: { ...Object.fromEntries(opened), ...sheet.edits },
    skipped: { ...sheet.skipped, ...skipped },
  };
}

export interface Line {
  row: ReadRow;
  outcome:
    | { kind: 'skipped' }
    | { kind: 'problem'; problem: Problem }
    | { kind: 'ready'; state: RowState; person: Person | null };
}

export interface Review {
  /** Each row is in one of these three. Those in `mend` have a problem, or are being edited. */
  mend: Line[];
  aside: Line[];
  /** Surprising changes first. */
  ready: Line[];
  /** How many rows still have a problem. */
  bad: number;
  /** What will be imported. */
  rows: RosterRow[];
  /** Rows matched to people whom the cohort knows by another email, unless the user says otherwise. */
  moved: { row: RosterRow; person: Person }[];
  /** People in the cohort or on its roster whom this list marks as dropped. */
  dropped: { person: Person; reason: string }[];
  /** The other people of the previous roster who are not on this one. */
  missing: Person[];
  whole: boolean;
}

const order: readonly RowState[] = ['moved', 'renamed', 'left', 'new', 'updated', 'invited', 'here'];

const instructorsOf = (people: readonly Person[]): Set<string> =>
  new Set(people.flatMap(({ place, account }) => (place === 'instructor' && account ? [account.email] : [])));

export function reviewSheet({ reading, edits, skipped, whole, namesakes }: Sheet, people: readonly Person[]): Review {
  const all = reading.rows.map((row) => (edits[row.row] ? { ...row, ...edits[row.row] } : row));
  const isSkipped = ({ row, aside }: ReadRow) => skipped[row] ?? aside !== undefined;
  // A duplicate is reported on the later row, so those that the instructor changed or included come last.
  const isTouched = ({ row, aside }: ReadRow) =>
    Boolean(aside ?? edits[row]?.email ?? edits[row]?.studentId ?? edits[row]?.username);
  const kept = all.filter((row) => !isSkipped(row)).toSorted((one, other) => +isTouched(one) - +isTouched(other));
  const problems = findProblems(kept, instructorsOf(people));
  const sound = kept.filter((_, index) => problems[index] === null);
  const named = compareRoster(sound, people);
  const moved = sound.flatMap((row, index) => {
    const person = named.known[index] ?? null;
    return person && stateOf(row, person) === 'moved' ? { row, person } : [];
  });
  const rows = sound.map(({ aside: _, ...row }) => (namesakes.includes(row.row) ? { ...row, namesake: true } : row));
  const { known, missing: absent } = namesakes.length === 0 ? named : compareRoster(rows, people);

  const outcomes = new Map<ReadRow, Line['outcome']>();
  for (const [index, problem] of problems.entries())
    if (problem) outcomes.set(kept[index]!, { kind: 'problem', problem });
  for (const [index, row] of sound.entries())
    outcomes.set(row, { kind: 'ready', state: stateOf(row, known[index]!), person: known[index]! });
  const lines = all.map((row): Line => ({ row, outcome: outcomes.get(row) ?? { kind: 'skipped' } }));
  const groupOf = ({ row, outcome }: Line) =>
    outcome.kind === 'problem' || edits[row.row] ? 'mend' : row.aside ? 'aside' : 'ready';
  const { mend = [], aside = [], ready = [] } = Object.groupBy(lines, groupOf);

  const find = byAddress(people);
  const stay = new Set(known);
  const reasons = new Map(
    all.flatMap((row) => (isSkipped(row) && row.aside?.kind === 'dropped' ? [[find(row), row.aside.reason]] : [])),
  );
  const dropped = [...reasons].flatMap(([person, reason]) => (mayDrop(person, stay) ? { person, reason } : []));
  const missing = absent.filter((person) => !reasons.has(person));
  // A skipped row keeps its place in the table.
  const rank = ({ row, outcome }: Line) =>
    order.indexOf(outcome.kind === 'ready' ? outcome.state : stateOf(row, find(row)));
  // A list that names few existing people is taken as an addition.
  const stayed = known.filter((person) => person?.invitation).length;
  return {
    mend,
    aside,
    ready: ready.toSorted((one, other) => rank(one) - rank(other)),
    bad: kept.length - sound.length,
    rows,
    moved,
    dropped,
    missing,
    whole: whole ?? stayed >= missing.length,
  };
}
