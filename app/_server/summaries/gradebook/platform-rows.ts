/** Decides who is in the platforms' files. One person whom Moodle cannot find voids its whole import. Pure. */
import { defuseFormulas } from '#contract/text/defuse-formulas.ts';
import { findClashes, type Clash } from './clashes.ts';
import { isGraded, type GradebookRow, type GradedRow } from './gradebook.ts';

/** Everybody with grades is in exactly one list. */
interface PlatformRows {
  included: GradedRow[];
  offRoster: GradedRow[];
  clashes: Clash[];
  /** A spreadsheet could run one of their identifiers, and with an apostrophe no platform would find it. */
  formulaLike: GradedRow[];
}

/** "-ada@example.org" starts like a formula, but has no means to call a function, a program or another file. */
const isHarmless = (identifier: string | null): boolean =>
  identifier === null || defuseFormulas(identifier) === identifier || /^[-+][\w.'@+-]*$/.test(identifier);

export function platformRowsOf(rows: readonly GradebookRow[]): PlatformRows {
  const clashes = findClashes(rows);
  const sorted: PlatformRows = { included: [], offRoster: [], clashes: [], formulaLike: [] };
  for (const row of rows.filter(isGraded)) {
    const clash = clashes.get(row);
    if (row.offRoster) sorted.offRoster.push(row);
    else if (clash) sorted.clashes.push(clash);
    else if ([row.email, row.studentId, row.username].every(isHarmless)) sorted.included.push(row);
    else sorted.formulaLike.push(row);
  }
  return sorted;
}
