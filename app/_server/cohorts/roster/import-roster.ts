/** Turns a roster into invitations, either all of them or none. */
import { plainEmail } from '#contract/account/email-address.ts';
import { nameSchema } from '#contract/account/fields.ts';
import { byAddress, compareRoster, mayDrop } from '#contract/roster/compare.ts';
import { detailFields, detailsOf } from '#contract/roster/details.ts';
import { nameFromAddress } from '#contract/roster/name-from-address.ts';
import type { Person } from '#contract/roster/person.ts';
import { findProblems } from '#contract/roster/problems.ts';
import { invitationsMax, type RosterRow } from '#contract/roster/row.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { newJoinCode } from '#domain/cohort/join-code.ts';
import { linkRows } from '#domain/cohort/link-rows.ts';
import { personalLength } from '#domain/cohort/typed-code.ts';
import { queueInvitations } from '#domain/mail/outbox.ts';
import { markDropped } from '#domain/platform/class-list/place-learners.ts';
import { tell } from '#domain/queue.ts';
import { refused, type Refused } from '#server/refusal.ts';
import { holdCohort } from '../cohort/hold-cohort.ts';
import { listPeople } from './queries.ts';
import { insertInvitations, type Kept, type Made, type Updated, updateInvitations } from './store.ts';

export interface Roster {
  cohortId: string;
  rows: readonly RosterRow[];
  /**
   * The invitations that the preview showed as missing from the list. People whom another instructor has invited since
   * stay listed.
   */
  gone: readonly string[];
  /** The emails of the rows that the list marks as dropped. */
  dropped?: readonly string[];
  /** Whether to email the new people their links. */
  mail?: boolean;
}

export type Imported = { kind: 'done'; added: number; updated: number; unlisted: number; mailed?: number } | Refused;

/**
 * `by` is the importing account. The caller must have checked the policy. Concurrent imports run one after the other.
 */
export const importRoster = (by: string, { cohortId, rows, gone, dropped = [], mail }: Roster): Promise<Imported> =>
  holdCohort(cohortId, 'grades', async (transaction, isOpen) => {
    if (!isOpen) return refused('This cohort is archived. Restore it to invite people.');
    // Joining and confirming link a learner too, but not one who used a classmate's link, which was then replaced.
    await linkRows(transaction, { cohortId });
    const people = await listPeople(cohortId, transaction);
    const problem = firstProblem(rows, people);
    if (problem !== null) return refused(problem);

    const { known, missing } = compareRoster(rows, people);
    const emails = new Set(rows.map(({ email }) => plainEmail(email)));
    const changes = rows.flatMap((row, index) => changeOf(row, known[index] ?? null, emails));
    const made = changes.flatMap((change) => (change.kind === 'make' ? change.data : []));
    const updated = changes.flatMap((change) => (change.kind === 'update' ? change.data : []));
    const find = byAddress(people);
    const kept = new Set(known);
    const leavers = [...new Set(dropped.map((email) => find({ email })))].filter((person) => mayDrop(person, kept));
    // A member who was never on a list needs a row to carry the mark.
    const marked = leavers.flatMap((person) =>
      person.invitation === null ? { ...madeFor(person, person), unlistedAt: now() } : [],
    );
    const invitations = people.filter(({ invitation }) => invitation !== null).length + made.length + marked.length;
    if (made.length + marked.length > 0 && invitations > invitationsMax) return refused(tooMany(invitations));
    await insertInvitations(transaction, cohortId, [...made, ...marked]);
    await updateInvitations(transaction, updated);
    const shown = new Set(gone);
    const absent = new Set([...missing.filter(({ invitation }) => shown.has(invitation!)), ...leavers]);
    const unlisted = [...absent].flatMap(({ invitation }) => invitation ?? []);
    await transaction.invitation.updateMany({ where: { id: { in: unlisted } }, data: { unlistedAt: now() } });
    if (people.some(({ onPlatform }) => onPlatform)) {
      const named = rows.some(({ section }) => section) ? known.flatMap((person) => person?.invitation ?? []) : [];
      await transaction.invitation.updateMany({ where: { id: { in: named } }, data: { followsPlatform: false } });
      await markDropped(transaction, cohortId);
    }

    const detail = { added: made.length, updated: updated.length, unlisted: absent.size };
    if (changes.length + absent.size > 0)
      await keepChange(transaction, { kind: 'roster-imported', detail, by, cohort: cohortId });
    await tell(transaction, { kind: 'cohort', id: cohortId });
    if (!mail) return { kind: 'done', ...detail };
    const newcomers = made.map(({ email }) => email);
    return { kind: 'done', ...detail, mailed: await queueInvitations(transaction, cohortId, newcomers) };
  });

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

type Change = { kind: 'make'; data: Made } | { kind: 'update'; data: Updated };

/** The change that a row causes, if any. Someone who is already in the cohort gets an invitation marked as used. */
function changeOf(row: RosterRow, person: Person | null, emails: ReadonlySet<string>): [] | Change {
  const email = plainEmail(row.email);
  // The roster lists them twice, under their earlier roster email and their account's. The former wins.
  if (person !== null && person.email !== email && emails.has(person.email)) return [];
  const name = row.name.trim() === '' ? (person?.name ?? madeName(email)) : nameSchema.parse(row.name);
  const data = { name, email, ...detailsOf(row, person) };
  if (!person?.invitation) return { kind: 'make', data: madeFor(data, person) };
  const same = person.listed && (['name', 'email', ...detailFields] as const).every((key) => person[key] === data[key]);
  return same ? [] : { kind: 'update', data: { id: person.invitation, ...data } };
}

function madeFor({ name, email, studentId, username, section }: Kept, member: Person | null): Made {
  const joined = member && { accountId: member.account!.id, joinedAt: new Date(member.sinceMs) };
  return { name, email, studentId, username, section, code: newJoinCode(personalLength), invitedAt: now(), ...joined };
}

const madeName = (email: string): string => nameSchema.safeParse(nameFromAddress(email)).data ?? email.slice(0, 80);
