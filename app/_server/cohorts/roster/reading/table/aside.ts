/** Recognises the rows of a class list that are not learners: people who dropped, staff, totals and test accounts. */
import type { Aside } from '#contract/roster/row.ts';
import * as words from './aside-words.ts';
import { holdsAddress, isAddress, maybeAddress, plain, plainWords } from './cells.ts';
import type { Columns } from './columns.ts';
import { headingOf } from './headings.ts';
import type { Entry } from './read-row.ts';
import { asideByStatus } from './status.ts';

export const other = (reason: string): Aside => ({ kind: 'other', reason });

/**
 * Builds the test for the table's own rows. Call it with each in turn, because a label holds for the rows below it.
 * `firstLabel` stands above the headings.
 */
export function asideInBody(
  body: readonly string[][],
  titles: readonly string[],
  columns: Columns,
  firstLabel: Aside | null,
) {
  const byStatus = asideByStatus(body, titles, columns);
  const addressed = body.map((row) => row.some(holdsAddress));
  const inner = new Set(body.slice(addressed.indexOf(true), addressed.lastIndexOf(true) + 1));
  const headed = columns.headings.length > 0;
  let label = firstLabel;
  return (row: string[], { name, email, studentId }: Entry): Aside | null => {
    const filled = row.filter(Boolean);
    if (isTestAccount(name, email)) return other('Test account');
    if (!row.some(holdsAddress) && !maybeAddress(email)) {
      const own = labelIn(row);
      const isLabel = own !== null || (filled.length === 1 && headsLearners(filled[0]!));
      if (isLabel || (filled.length === 1 && /\d|:$|students/i.test(filled[0]!))) label = own;
      // Moodle's "Overall average" fills one half of the name, in any language.
      const isHalf = columns.name.length > 1 && columns.name.filter((at) => row[at]).length === 1 && !inner.has(row);
      const isNote = name === '' || /[\d:]/.test(name) || isHalf;
      if (isLabel || (headed && !studentId && (isNote || words.summary.test(plainWords(name).join(' ')))))
        return other('Not a person');
    }
    // "Questions? Write to registrar@example.test"
    const isLine = headed && filled.length === 1 && (row.length > 2 || titles.length > 2) && holdsAddress(filled[0]!);
    if (isLine && !isAddress(filled[0]!) && !/^[^:]*>$/.test(filled[0]!)) return other('Not a row of the table');
    return byStatus(row) ?? label;
  };
}

/** "Enrolled students" or "Section B" ends the people of the label before it. */
function headsLearners(label: string): boolean {
  const all = plainWords(label);
  const { kind } = headingOf(all[0] ?? '');
  const isSection = (kind === 'section' || kind === 'group') && all.length === 2 && all[1]!.length === 1;
  return isSection || (all.length > 0 && all.every((word) => words.learners.has(word) || words.present.has(word)));
}

/** What a row that holds only a label says of the people below it. */
export function labelIn(row: readonly string[] = []): Aside | null {
  const [label, ...more] = row.filter(Boolean);
  return label === undefined || more.length > 0 ? null : asideByLabel(label);
}

/** "Instructor: Ira Hale" and "Ira Hale (TA)" may stand in any list. */
export const asideByName = (name: string): Aside | null =>
  asideByLabel(name.split(':')[0]!) ?? asideByLabel(/\(([^()]+)\)$/.exec(name)?.[1] ?? '');

/** Canvas gives its test student 40 hexadecimal digits for a login. */
const isTestAccount = (name: string, email: string): boolean =>
  /^[\da-f]{40}$/.test(email) || /_previewuser/i.test(name + email) || words.testNames.has(plain(name));

/** What a label such as "Instructor:" or "Dropped students" says of the people beside or below it. */
export function asideByLabel(label: string): Aside | null {
  const word = plainWords(label)
    .filter((one) => !words.learners.has(one) && one !== 'course')
    .join('');
  const reason = label.replace(/:$/, '');
  if (words.gone.has(word) || words.waitingList.has(word)) return { kind: 'dropped', reason };
  // Ta is also a name.
  const isStaff = words.staff.has(word) || (words.staffRoles.has(word) && !/^Tas?$/.test(reason));
  return isStaff ? { kind: 'staff', reason } : null;
}
