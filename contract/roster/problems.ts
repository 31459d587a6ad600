/** Finds what stops a row from being imported. The browser shows it during editing, and the server checks again. */
import { isEmailAddress, plainEmail } from '../account/email-address.ts';
import { emailSchema, nameSchema } from '../account/fields.ts';
import {
  type Details,
  identifiers,
  plainIdentifier,
  sectionSchema,
  studentIdSchema,
  usernameSchema,
} from './details.ts';
import type { RosterRow } from './row.ts';

export interface Problem {
  field: 'name' | 'email' | keyof Details;
  message: string;
}

/**
 * Returns one entry per row, null if the row is fine. If two rows share an email, a student ID or a username, the
 * later one is at fault. `instructors` holds the instructors' emails.
 */
export function findProblems(rows: readonly RosterRow[], instructors: ReadonlySet<string>): (Problem | null)[] {
  const rowOf = new Map<string, number>();
  const rowsBy = { studentId: new Map<string, number>(), username: new Map<string, number>() };
  const addresses = rows.map(({ email }) => plainEmail(email));
  const typos = new Set([...new Set(addresses.map((address) => address.split('@')[1] ?? ''))].flatMap(dotlessTypos));
  return rows.map((given, index) => {
    const address = addresses[index]!;
    const wrong = addressProblem(address, typos) ?? takenProblem(rowOf.get(address), instructors.has(address));
    if (wrong !== null) return { field: 'email', message: wrong };
    rowOf.set(address, given.row);
    let problem = ownProblem(given);
    for (const { field, label } of identifiers) {
      const identifier = plainIdentifier(given[field]);
      const earlier = rowsBy[field].get(identifier);
      if (earlier !== undefined) problem ??= { field, message: `Same ${label} as row ${earlier}.` };
      else if (identifier !== '') rowsBy[field].set(identifier, given.row);
    }
    return problem;
  });
}

/** The preview checks 2,000 rows at each keystroke, and all but one are the same objects as before. */
const checked = new WeakMap<RosterRow, Problem | null>();

/** A problem that does not depend on other rows. */
function ownProblem(row: RosterRow): Problem | null {
  if (checked.has(row)) return checked.get(row) ?? null;
  const messages = [
    ['name', nameProblem(row.name)],
    ['studentId', studentIdSchema.safeParse(row.studentId ?? '').error?.issues[0]?.message],
    ['username', usernameSchema.safeParse(row.username ?? '').error?.issues[0]?.message],
    ['section', sectionSchema.safeParse(row.section ?? '').error?.issues[0]?.message],
  ] as const;
  const [problem = null] = messages.flatMap(([field, message]) => (message ? { field, message } : []));
  checked.set(row, problem);
  return problem;
}

/** `ada@campus` is a valid address, but next to `grace@campus.edu` it is a typo, and so is `ada@campusedu`. */
const dotlessTypos = (domain: string): string[] =>
  domain.includes('.') ? [domain.split('.')[0]!, domain.replaceAll('.', '')] : [];

function addressProblem(address: string, typos: ReadonlySet<string>): string | null {
  const [local, domain, ...more] = address.split('@');
  if (address === '') return 'The email is missing.';
  if (domain === undefined) return 'The email is missing an @.';
  if (more.length > 0) return 'The email has more than one @.';
  if (/\s/.test(address)) return 'The email contains a space.';
  if (local === '') return 'There’s nothing before the @.';
  if (domain === '') return 'There’s nothing after the @.';
  if (typos.has(domain)) return 'The domain is missing a dot.';
  const [odd] = /[^a-z0-9.!#$%&'*+/=?^_`{|}~@-]/u.exec(address) ?? [];
  if (odd !== undefined)
    return odd === '\ufffd' ? 'The email has an unreadable character.' : `The email can’t contain “${odd}”.`;
  if (address.length <= 254 && isEmailAddress(address)) return null;
  return emailSchema.safeParse(address).error?.issues[0]?.message ?? null;
}

function takenProblem(row: number | undefined, instructs: boolean): string | null {
  if (row !== undefined) return `Same email as row ${row}.`;
  return instructs ? 'They’re an instructor in this cohort.' : null;
}

/** A missing name is not a problem, because one is derived from the email. */
function nameProblem(name: string): string | null {
  if (name.includes('\ufffd')) return 'The name has an unreadable character.';
  return name.trim() === '' ? null : (nameSchema.safeParse(name).error?.issues[0]?.message ?? null);
}
