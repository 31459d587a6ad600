/** Finds what stops a row from being imported. The browser shows it during editing, and the server checks again. */
import { plainEmail } from '../../../records/account/email-address.ts';
import { emailSchema, nameSchema } from '../account/fields.ts';
import type { RosterRow } from './row.ts';

export interface Problem {
  field: 'name' | 'email';
  message: string;
}

/**
 * Returns one entry per row, null if the row is fine. If two rows share an email, the later one is at fault.
 * `instructors` holds the instructors' emails.
 */
export function findProblems(rows: readonly RosterRow[], instructors: ReadonlySet<string>): (Problem | null)[] {
  const rowOf = new Map<string, number>();
  const typos = new Set(rows.flatMap(({ email }) => dotlessTypos(plainEmail(email).split('@')[1] ?? '')));
  return rows.map(({ row, name, email }) => {
    const address = plainEmail(email);
    const wrong = addressProblem(address, typos) ?? takenProblem(rowOf.get(address), instructors.has(address));
    if (wrong !== null) return { field: 'email', message: wrong };
    rowOf.set(address, row);
    const odd = nameProblem(name);
    return odd === null ? null : { field: 'name', message: odd };
  });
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
