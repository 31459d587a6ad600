/** Turns a roster into invitations, either all of them or none. */
import type { Prisma } from '../../../prisma/generated/client.ts';
import { plainEmail } from '../../../records/account/email-address.ts';
import { tell } from '../../../records/queue.ts';
import { nameSchema } from '../account/fields.ts';
import { keepChange } from '../../../records/change/keep-change.ts';
import { now } from '../../../records/clock.ts';
import { newJoinCode } from '../../../records/cohort/join-code.ts';
import { personalLength } from '../../../records/cohort/typed-code.ts';
import { database } from '../database.ts';
import { refused, type Refused } from '../refusal.ts';
import { compareRoster } from './compare.ts';
import { nameFromAddress } from './name-from-address.ts';
import type { Person } from './person.ts';
import { findProblems } from './problems.ts';
import { listPeople } from './queries.ts';
import { invitationsMax, type RosterRow } from './row.ts';

export interface Roster {
  cohortId: string;
  rows: readonly RosterRow[];
  /**
   * The invitations that the preview showed as missing from the list. People whom another instructor has invited since
   * stay listed.
   */
  gone: readonly string[];
}

export type Imported = { kind: 'done'; added: number; updated: number; unlisted: number } | Refused;

/**
 * `by` is the importing account. The caller must have checked the policy. Concurrent imports run one after the other.
 */
export const importRoster = (by: string, { cohortId, rows, gone }: Roster): Promise<Imported> =>
  database().$transaction(
    async (transaction) => {
      const [cohort] = await transaction.$queryRaw<{ archivedAt: Date | null }[]>`
        select "closedAt" as "archivedAt" from "Cohort" where id = ${cohortId}::uuid for no key update`;
      if (!cohort || cohort.archivedAt !== null)
        return refused('This cohort is archived. Restore it to invite people.');
      const people = await listPeople(cohortId, transaction);
      const problem = firstProblem(rows, people);
      if (problem !== null) return refused(problem);

      const { known, missing } = compareRoster(rows, people);
      const emails = new Set(rows.map(({ email }) => plainEmail(email)));
      const changes = rows.flatMap((row, index) => changeOf(row, known[index] ?? null, emails));
      const made = changes.flatMap((change) => (change.kind === 'make' ? change.data : []));
      const invitations = people.filter(({ invitation }) => invitation !== null).length + made.length;
      if (made.length > 0 && invitations > invitationsMax) return refused(tooMany(invitations));
      await insert(transaction, cohortId, made);
      await update(
        transaction,
        changes.filter((change) => change.kind === 'update'),
      );
      const shown = new Set(gone);
      const unlisted = missing.flatMap(({ invitation }) => (invitation && shown.has(invitation) ? invitation : []));
      await transaction.invitation.updateMany({ where: { id: { in: unlisted } }, data: { unlistedAt: now() } });

      const detail = { added: made.length, updated: changes.length - made.length, unlisted: unlisted.length };
      if (changes.length + unlisted.length > 0)
        await keepChange(transaction, { kind: 'roster-imported', detail, by, cohort: cohortId });
      await tell(transaction, { kind: 'cohort', id: cohortId });
      return { kind: 'done', ...detail };
    },
    { timeout: 60_000 },
  );

const tooMany = (invitations: number): string =>
  `No one was invited. This list would bring the cohort to ${invitations} invitations, and it can have at most ${invitationsMax}. Remove some, or create another cohort.`;

function firstProblem(rows: readonly RosterRow[], people: readonly Person[]): string | null {
  const instructors = people.filter(({ place }) => place === 'instructor').map(({ account }) => account!.email);
  // Text can grow many times over as it is normalised, and checking 2,000 such emails would hold up the site.
  const overlong = rows.findIndex(({ email }) => plainEmail(email).length > 254);
  const problems = findProblems(overlong === -1 ? rows : rows.slice(0, overlong + 1), new Set(instructors));
  const at = problems.findIndex((problem) => problem !== null);
  return at === -1 ? null : `No one was invited. Row ${rows[at]!.row}: ${problems[at]!.message}`;
}

/** Prisma's `createMany` would hold up the site for half a second with 2,000 rows. */
async function insert(transaction: Prisma.TransactionClient, cohortId: string, made: readonly Made[]) {
  await transaction.$executeRaw`
    insert into "Invitation" (id, "cohortId", name, email, code, "invitedAt", "accountId", "joinedAt")
    select gen_random_uuid(), ${cohortId}::uuid, given.* from json_to_recordset(${JSON.stringify(made)}::json)
      as given(name text, email text, code text, "invitedAt" timestamptz, "accountId" uuid, "joinedAt" timestamptz)`;
}

/** One statement for all rows, because hundreds of statements would be noticeably slow. */
async function update(transaction: Prisma.TransactionClient, changes: readonly Extract<Change, { kind: 'update' }>[]) {
  const ids = changes.map(({ id }) => id);
  const names = changes.map(({ data }) => data.name);
  const emails = changes.map(({ data }) => data.email);
  await transaction.$executeRaw`
    update "Invitation" invitation set name = given.name, email = given.email, "unlistedAt" = null
    from unnest(${ids}::uuid[], ${names}::text[], ${emails}::text[]) as given(id, name, email)
    where invitation.id = given.id`;
}

type Kept = { name: string; email: string };
type Made = Kept & { code: string; invitedAt: Date; accountId?: string; joinedAt?: Date };
type Change = { kind: 'make'; data: Made } | { kind: 'update'; id: string; data: Kept };

/** The change that a row causes, if any. Someone who is already in the cohort gets an invitation marked as used. */
function changeOf(row: RosterRow, person: Person | null, emails: ReadonlySet<string>): [] | Change {
  const email = plainEmail(row.email);
  // The roster lists them twice, under their earlier roster email and their account's. The former wins.
  if (person !== null && person.email !== email && emails.has(person.email)) return [];
  const name = row.name.trim() === '' ? (person?.name ?? madeName(email)) : nameSchema.parse(row.name);
  if (person?.invitation) {
    const same = person.name === name && person.email === email && person.listed;
    return same ? [] : { kind: 'update', id: person.invitation, data: { name, email } };
  }
  const joined = person && { accountId: person.account!.id, joinedAt: new Date(person.sinceMs) };
  return { kind: 'make', data: { name, email, code: newJoinCode(personalLength), invitedAt: now(), ...joined } };
}

const madeName = (email: string): string => nameSchema.safeParse(nameFromAddress(email)).data ?? email.slice(0, 80);
