/** Adds what a linked cohort's platform knows to its people. */
import type { Person } from '#contract/roster/person.ts';
import { issuerOf } from '#domain/platform/identity.ts';
import { listUnresolved } from '#domain/platform/unlinked.ts';
import { readOnlyWayIn } from '#domain/platform/ways-in.ts';
import type { Prisma } from '#prisma/generated/client.ts';

export async function withPlatform(
  from: Prisma.TransactionClient,
  cohortId: string,
  people: Person[],
): Promise<Person[]> {
  const courses = await from.platformCourse.findMany({ where: { cohortId }, select: { platformId: true } });
  if (courses.length === 0) return people;
  const identities = await from.identity.findMany({
    where: {
      issuer: { in: courses.map(({ platformId }) => issuerOf(platformId)) },
      account: { memberships: { some: { cohortId } } },
    },
    select: { accountId: true, email: true },
  });
  const listed = await from.invitation.findMany({
    where: { cohortId, platformLearners: { some: {} } },
    select: { id: true, followsPlatform: true },
  });
  const addresses = new Map(identities.map(({ accountId, email }) => [accountId, email]));
  const follows = new Map<string | null, boolean>(listed.map(({ id, followsPlatform }) => [id, followsPlatform]));
  const unresolved = new Set((await listUnresolved(from, cohortId)).map(({ id }) => id));
  const linksWork = (await readOnlyWayIn(from, cohortId)) === null;

  const accountLink = (id: string): Person['link'] =>
    addresses.has(id)
      ? { kind: 'linked', email: addresses.get(id) ?? null }
      : { kind: 'unlinked', isResolved: !unresolved.has(id) };
  return people.map((person) => ({
    ...person,
    code: linksWork ? person.code : null,
    onPlatform: follows.has(person.invitation),
    followsPlatform: follows.get(person.invitation),
    link: person.account ? accountLink(person.account.id) : undefined,
  }));
}
