/** Roster queries for pages. */
import type { Person } from '#contract/roster/person.ts';
import { showJoinCode } from '#domain/cohort/join-code.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { byName } from '../cohort/queries.ts';
import { roleIn } from '../cohort/roles.ts';
import type { Comer } from './policy.ts';
import { withPlatform } from './with-platform.ts';

/** How many people a cohort's rosters have named, and how many of them have joined. */
export async function countInvitations(cohortId: string): Promise<{ invited: number; joined: number }> {
  const { _count } = await database().invitation.aggregate({
    where: { cohortId },
    _count: { _all: true, accountId: true },
  });
  return { invited: _count._all, joined: _count.accountId };
}

type Reader = Pick<Prisma.TransactionClient, 'invitation' | 'membership'>;

/** `accountId` is undefined for a visitor who is not signed in. */
export async function readComer(cohortId: string, accountId?: string, from: Reader = database()): Promise<Comer> {
  if (accountId === undefined) return { role: null, hasRow: false };
  const role = await roleIn(cohortId, accountId, from);
  return { role, hasRow: (await from.invitation.count({ where: { cohortId, accountId, unlistedAt: null } })) > 0 };
}

/** Lists everyone known to a cohort, by name. Omits people who left without grades and were never on a roster. */
export async function listPeople(cohortId: string, from: Prisma.TransactionClient = database()): Promise<Person[]> {
  const invitations = await from.invitation.findMany({ where: { cohortId } });
  const memberships = await from.membership.findMany({ where: { cohortId }, include: withAccount });
  const places = new Map(memberships.map((membership) => [membership.accountId, membership]));
  const invited = invitations.map(({ id, name, email, studentId, username, section, code, ...invitation }): Person => {
    const membership = places.get(invitation.accountId ?? '');
    const known = { invitation: id, name, email, studentId, username, section, listed: invitation.unlistedAt === null };
    if (membership === undefined)
      return { ...known, account: null, place: 'invited', code: showJoinCode(code), sinceMs: +invitation.invitedAt };
    return { ...known, ...placeOf(membership) };
  });
  const onRoster = new Set(invitations.map(({ accountId }) => accountId));
  const others = memberships
    .filter(({ accountId }) => !onRoster.has(accountId))
    .filter(({ role, leftAt, gradesStaySince }) => leftAt === null || (role === 'learner' && gradesStaySince !== null))
    .map((one): Person => ({
      invitation: null,
      name: one.account.name,
      email: one.account.email,
      ...noDetails,
      listed: true,
      ...placeOf(one),
    }));
  return (await withPlatform(from, cohortId, [...invited, ...others])).toSorted(
    (one, other) => byName.compare(one.name, other.name) || byName.compare(one.email, other.email),
  );
}

const noDetails = { studentId: null, username: null, section: null };

const withAccount = { account: { select: { name: true, email: true, emailConfirmedAt: true } } } as const;
type Membership = Prisma.MembershipGetPayload<{ include: typeof withAccount }>;

const placeOf = ({ accountId, account, role, leftAt, joinedAt }: Membership) => ({
  account: { id: accountId, email: account.email, confirmed: account.emailConfirmedAt !== null },
  place: leftAt === null ? role : ('left' as const),
  code: null,
  sinceMs: +(leftAt ?? joinedAt),
});

/** How many people on a cohort's latest roster have never joined it. The caller must have checked the policy. */
export const countUnjoined = (cohortId: string): Promise<number> =>
  database().invitation.count({ where: { cohortId, accountId: null, unlistedAt: null } });
