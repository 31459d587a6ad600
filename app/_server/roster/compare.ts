/** Matches a roster against the people that a cohort already knows, for both the preview and the import. */
import { plainEmail } from '../../../records/account/email-address.ts';
import type { Person } from './person.ts';
import type { RosterRow } from './row.ts';

export interface Comparison {
  /** The known person for each row, or null for a new one. */
  known: (Person | null)[];
  /** People who were on the previous roster but are not on this one. */
  missing: Person[];
}

/**
 * Matches by the email on the previous roster, then by the account's email, then by name. The name catches a mistyped
 * email that the new roster corrects.
 */
export function compareRoster(rows: readonly RosterRow[], people: readonly Person[]): Comparison {
  const byAccount = new Map(people.flatMap((person) => (person.account ? [[person.account.email, person]] : [])));
  const byRoster = new Map(people.map((person) => [person.email, person]));
  const addressed = rows.map(({ email }) => {
    const address = plainEmail(email);
    return byRoster.get(address) ?? byAccount.get(address) ?? null;
  });
  const strangers = byOwnName(rows.filter((_, index) => addressed[index] === null));
  const elsewhere = byOwnName(people.filter((person) => mayHaveMoved(person) && !addressed.includes(person)));
  const known = rows.map((row, index) => {
    const named = strangers.get(plainName(row.name)) === row && !row.namesake;
    return addressed[index] ?? (named ? elsewhere.get(plainName(row.name)) : null) ?? null;
  });
  const found = new Set(known);
  const missing = people.filter((person) => person.invitation !== null && person.listed && !found.has(person));
  return { known, missing };
}

/** Someone who joined with the roster's exact email cannot have had it mistyped. */
const mayHaveMoved = ({ place, invitation, email, account, listed }: Person): boolean =>
  listed && (place === 'invited' || (place === 'learner' && (invitation === null || account?.email !== email)));

/** Reduces a name to letters and digits, for comparison. */
export const plainName = (name: string): string =>
  name
    .normalize('NFKD')
    .replaceAll(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()
    .toLowerCase();

/** Omits any name that two people share. */
function byOwnName<One extends { name: string }>(all: readonly One[]): ReadonlyMap<string, One> {
  const found = Map.groupBy(all, ({ name }) => plainName(name));
  return new Map(
    [...found].flatMap(([name, [first, ...others]]) => (name && first && others.length === 0 ? [[name, first]] : [])),
  );
}

export type RowState = 'new' | 'moved' | 'renamed' | 'invited' | 'here' | 'left';

/** What the import will do with a row. */
export function stateOf({ name, email }: RosterRow, person: Person | null): RowState {
  if (person === null) return 'new';
  if (![person.email, person.account?.email].includes(plainEmail(email))) return 'moved';
  if (person.place === 'left') return 'left';
  if (person.place !== 'invited') return 'here';
  return name !== '' && name !== person.name ? 'renamed' : 'invited';
}
