/** Matches a roster against the people that a cohort already knows, for both the preview and the import. */
import { plainEmail } from '../account/email-address.ts';
import { detailFields, plainIdentifier } from './details.ts';
import type { Person } from './person.ts';
import type { RosterRow } from './row.ts';

export interface Comparison {
  /** The known person for each row, or null for a new one. */
  known: (Person | null)[];
  /** People who were on the previous roster but are not on this one. */
  missing: Person[];
}

/**
 * Matches by the email on the previous roster, then by the account's confirmed email, then by that roster's student ID
 * or name, which catch a changed email. Nothing that a learner has merely typed matches them to a row.
 */
export function compareRoster(rows: readonly RosterRow[], people: readonly Person[]): Comparison {
  const addressed = rows.map(byAddress(people));
  const taken = new Set(addressed);
  const left = people.filter((person) => !taken.has(person));
  const strangers = rows.filter((row, index) => addressed[index] === null && !row.namesake);
  const matches = new Map<RosterRow, Person>();

  const byId = byOwn(left, ({ studentId }) => plainIdentifier(studentId));
  for (const [id, row] of byOwn(strangers, ({ studentId }) => plainIdentifier(studentId))) {
    const person = byId.get(id);
    // Two lists may each number their rows from 1.
    if (person && shareWord(person.name, row.name)) matches.set(row, person);
  }
  const numbered = new Set(matches.values());
  const unaddressed = rows.filter((row, index) => addressed[index] === null && !matches.has(row));
  const byName = byOwn(
    left.filter((person) => mayHaveMoved(person) && !numbered.has(person)),
    nameOf,
  );
  for (const [name, row] of byName.size === 0 ? [] : byOwn(unaddressed, nameOf)) {
    const person = byName.get(name);
    const differs =
      row.studentId && person?.studentId && plainIdentifier(row.studentId) !== plainIdentifier(person.studentId);
    if (person && !differs && !row.namesake) matches.set(row, person);
  }

  const known = rows.map((row, index) => addressed[index] ?? matches.get(row) ?? null);
  const found = new Set(known);
  const missing = people.filter((person) => person.invitation !== null && isOnFile(person) && !found.has(person));
  return { known, missing };
}

/** A file cannot drop somebody whom a platform lists. */
const isOnFile = ({ listed, onPlatform }: Person): boolean => listed && !onPlatform;

/** Finds a person by the email on the previous roster, or else by their account's if that is confirmed. */
export function byAddress(people: readonly Person[]): (row: Pick<RosterRow, 'email'>) => Person | null {
  const byAccount = new Map(
    people.flatMap((person) => (person.account?.confirmed ? [[person.account.email, person]] : [])),
  );
  const byRoster = new Map(people.flatMap((person) => (person.invitation ? [[person.email, person]] : [])));
  return ({ email }) => {
    const address = plainEmail(email);
    return byRoster.get(address) ?? byAccount.get(address) ?? null;
  };
}

/** Whether a list that calls this person dropped changes anything. `known` holds those whom another row keeps. */
export const mayDrop = (person: Person | null, known: ReadonlySet<Person | null>): person is Person =>
  person !== null && isOnFile(person) && person.place !== 'instructor' && !known.has(person);

/** Someone who joined with the roster's exact email cannot have had it mistyped, but a platform's may not be the registrar's. */
const mayHaveMoved = ({ place, invitation, email, account, listed, followsPlatform }: Person): boolean =>
  listed &&
  (followsPlatform || place === 'invited' || (place === 'learner' && invitation !== null && account?.email !== email));

/** Reduces a name to letters and digits, for comparison. */
export const plainName = (name: string): string =>
  name
    .normalize('NFKD')
    .replaceAll(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()
    .toLowerCase();

const nameOf = ({ name }: { name: string }): string => plainName(name);

const shareWord = (one: string, other: string): boolean =>
  plainName(one)
    .split(' ')
    .some((word) => plainName(other).split(' ').includes(word));

/** Omits any key that two of them share. */
function byOwn<One>(all: readonly One[], keyOf: (one: One) => string): ReadonlyMap<string, One> {
  const found = Map.groupBy(all, keyOf);
  return new Map(
    [...found].flatMap(([key, [first, ...others]]) => (key && first && others.length === 0 ? [[key, first]] : [])),
  );
}

export type RowState = 'new' | 'moved' | 'renamed' | 'updated' | 'invited' | 'here' | 'left';

/** What the import will do with a row. */
export function stateOf({ name, email, ...details }: RosterRow, person: Person | null): RowState {
  if (person === null) return 'new';
  if (![person.email, person.account?.email].includes(plainEmail(email))) return 'moved';
  if (person.place === 'left') return 'left';
  if (person.place === 'invited' && name !== '' && name !== person.name) return 'renamed';
  if (detailFields.some((field) => details[field] && details[field] !== person[field])) return 'updated';
  return person.place === 'invited' ? 'invited' : 'here';
}
