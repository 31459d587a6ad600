/**
 * Finds the people whom a learning platform would take for someone else, and so decides who is in the platforms' files.
 * One person whom Moodle cannot find voids its whole import. Pure.
 */
import { plainIdentifier } from '#contract/roster/details.ts';
import { defuseFormulas } from '#contract/text/defuse-formulas.ts';
import { isGraded, type GradebookRow, type GradedRow, type Student } from './gradebook.ts';

type Claimant = Omit<Student, 'section' | 'left'>;

export interface Clash {
  name: string;
  /** Their address, student ID or username. */
  identifier: string;
  /** The name of someone who has it too, with at least as good a claim. */
  rival: string;
}

/** The columns by which the platforms' files identify people. The address stands in for a missing value. */
const columns: readonly ((person: Claimant) => string)[] = [
  ({ email }) => email,
  ({ studentId, email }) => studentId ?? email,
  ({ username, email }) => username ?? email,
];

/** The latest roster outranks an earlier one, and that outranks an address which a learner typed. */
function claimStrength({ offRoster, invited, email }: Claimant): number {
  // Without a roster, anyone could otherwise take a classmate out of the files by typing # before their address.
  if (!invited && plainIdentifier(email) !== email.toLowerCase()) return -1;
  return offRoster ? Number(invited) : 2;
}

/**
 * Returns everyone who shares an identifier without having the best claim to it. Equal claims all lose, because a guess
 * could give a student another's grade. For the same reason, `people` must include those without grades.
 */
export function findClashes<Person extends Claimant>(people: readonly Person[]): Map<Person, Clash> {
  const clashes = new Map<Person, Clash>();
  for (const readIdentifier of columns) {
    const holders = Map.groupBy(people, (person) => plainIdentifier(readIdentifier(person)));
    for (const alike of holders.values().filter(({ length }) => length > 1)) {
      alike.sort((one, other) => claimStrength(other) - claimStrength(one));
      for (const person of alike) {
        const rival = alike.find(({ id }) => id !== person.id);
        if (rival && claimStrength(rival) >= claimStrength(person))
          clashes.set(person, { name: person.name, identifier: readIdentifier(person), rival: rival.name });
      }
    }
  }
  return clashes;
}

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

export function platformRows(rows: readonly GradebookRow[]): PlatformRows {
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
