/** Reads a row's status and role, to find the students who have dropped and the staff. */
import { type Aside, columnsMax } from '#contract/roster/row.ts';
import * as words from './aside-words.ts';
import { filledIn, holdsAddress, plain, plainWords } from './cells.ts';
import type { Columns } from './columns.ts';
import type { Heading } from './headings.ts';

type Judge = (cell: string) => Aside | null;

/** Builds the test of one row. It needs all the table's `rows`, because a column's other values show what it holds. */
export function asideByStatus(rows: readonly string[][], titles: readonly string[], columns: Columns) {
  const { headings, name, email, studentId, username, section } = columns;
  const taken = new Set([...name, email, studentId, username]);
  const found = Array.from({ length: columnsMax }, (_, at) => {
    const cells = taken.has(at)
      ? []
      : [...new Set(filledIn(rows, at))].filter((cell) => cell.length <= 80 && !holdsAddress(cell));
    const values = new Set(cells.map(plain));
    const status = statusJudge(titles[at] ?? '', headings[at], values);
    const role = roleJudge(headings[at], values);
    return new Map(cells.map((cell) => [cell, status(cell) ?? (at === section ? null : role(cell))]));
  });
  return (row: readonly string[]): Aside | null => row.map((cell, at) => found[at]?.get(cell)).find(Boolean) ?? null;
}

/** Banner marks some statuses with asterisks. */
const reasonIn = (cell: string): string => cell.replaceAll('*', '').trim();

function statusJudge(title: string, heading: Heading | undefined, values: ReadonlySet<string>): Judge {
  // A role may carry a status, as "Waitlist Student" does.
  const isRole = heading?.kind === 'role' || !values.isDisjointFrom(words.learners);
  const isStatus =
    (heading?.kind === 'status' || isRole || !values.isDisjointFrom(words.present)) &&
    !words.unrelated.test(plainWords(title).join(' '));
  // "DC" may be a state, and "W" a campus.
  const isCoded = isStatus && /stat(?!e)/i.test(title);
  const isGrade = /grade$/i.test(title);
  const flag = heading?.whose === 'plain' || heading?.whose === 'own' ? heading.kind : null;
  return (cell) => {
    const word = plain(cell);
    if (
      words.gone.has(word) ||
      words.waitingList.has(word) ||
      (isStatus && words.goneStatus.test(plainWords(cell).join(' ')))
    )
      return { kind: 'dropped', reason: reasonIn(cell) };
    const isFlagged = (flag === 'dropped' && words.yes.test(word)) || (flag === 'active' && words.no.has(word));
    return isFlagged || (isCoded && words.goneCodes.has(word)) || (isGrade && word === 'w')
      ? { kind: 'dropped', reason: `${title}: ${reasonIn(cell)}` }
      : null;
  };
}

function roleJudge(heading: Heading | undefined, values: ReadonlySet<string>): Judge {
  const besideLearners = !values.isDisjointFrom(words.learners);
  const isRole = heading?.kind === 'role' || heading?.kind === 'status' || besideLearners;
  if (!isRole && heading !== undefined) return () => null;
  const isStaff = (role: string) =>
    words.staff.has(role) ||
    (isRole && words.staffRoles.has(role)) ||
    (besideLearners && words.staffBesideLearners.has(role));
  // Moodle lists all of a person's roles, and German adds "/in".
  const rolesIn = (cell: string) => cell.split(/[,;/(*:]/).map(plain);
  // "Lead Instructor" and "Graduate TA" teach, but a "Staff Engineer" does not.
  const teaches = (word: string) =>
    words.staff.has(word) || (besideLearners && words.staffRoles.has(word) && word !== 'staff');
  const isQualified = (cell: string) =>
    heading?.kind === 'role' && (plainWords(cell).some(teaches) || /teaching assistant/i.test(cell));
  return (cell) =>
    rolesIn(cell).some(isStaff) || isQualified(cell) ? { kind: 'staff', reason: reasonIn(cell) } : null;
}
