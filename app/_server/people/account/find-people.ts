/**
 * Filters and orders the operator's search for people. It runs here because PostgreSQL has no built-in way to match
 * "novak" to Novák.
 */

export interface Findable {
  name: string;
  email: string;
  removedAt: Date | null;
  /** When they asked for a new password. */
  passwordAskedAt: Date | null;
}

/**
 * Returns the people whose name or email contains every word. Those waiting for a password come first, longest wait
 * first. The rest follow by name, with removed accounts last.
 */
export function findPeople<Person extends Findable>(people: readonly Person[], find: string): Person[] {
  const words = plain(find).split(/\s+/).filter(Boolean);
  return people
    .filter(({ name, email }) => words.every((word) => plain(`${name} ${email}`).includes(word)))
    .toSorted((a, b) => rank(a) - rank(b) || waitingSince(a) - waitingSince(b) || byName.compare(a.name, b.name));
}

const byName = new Intl.Collator('en', { sensitivity: 'base', numeric: true });

const rank = ({ removedAt, passwordAskedAt }: Findable): number =>
  removedAt !== null ? 2 : passwordAskedAt === null ? 1 : 0;

const waitingSince = ({ passwordAskedAt }: Findable): number => passwordAskedAt?.getTime() ?? 0;

const plain = (text: string): string =>
  text
    .normalize('NFD')
    .replaceAll(/[\p{M}\p{Cf}]/gu, '')
    .toLowerCase();
