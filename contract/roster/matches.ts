/** Which learners an instructor may match to a row of the roster. Pure. */
import { isUnresolved, type Person } from './person.ts';

/**
 * A row from a class list is one person's, so it takes no account that is linked to another. A file's row also takes
 * somebody whom the class list has under another address.
 */
export function mayMatch(row: Person, learner: Person): boolean {
  // An address or a link gave them the row, and only an instructor can say that the platform's person is the same.
  if (row === learner) return row.onPlatform === true && isUnresolved(row);
  if (row.account !== null || learner.account === null || learner.place === 'instructor') return false;
  if (row.onPlatform) return isUnresolved(learner) && !learner.onPlatform;
  return learner.invitation === null || learner.followsPlatform === true;
}

export interface Match {
  row: Person;
  learner: Person;
}

const likelyAddress = ({ link, account }: Person): string | undefined =>
  (link?.kind === 'linked' && link.email) || account?.email;

/** The rows that exactly one learner claims by address. Anybody can type one, so an instructor must confirm them. */
export function matchesByAddress(people: readonly Person[]): Match[] {
  const claims = Map.groupBy(people, likelyAddress);
  return people.flatMap((row) => {
    if (mayMatch(row, row)) return { row, learner: row };
    const [learner, ...rivals] = claims.get(row.email)?.filter((one) => mayMatch(row, one)) ?? [];
    return learner && rivals.length === 0 ? { row, learner } : [];
  });
}
