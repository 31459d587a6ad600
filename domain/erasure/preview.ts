/** Counts what an erasure would do. */
import { hash } from 'node:crypto';
import { Prisma } from '#prisma/generated/client.ts';
import { selectPerson } from './person.ts';
import { policiesFor, type Policy, tableOf } from './policies.ts';

export interface PreviewLine {
  label: string;
  count: number;
}

/** No line has a count of 0. */
export interface Preview {
  addresses: string[];
  deleted: PreviewLine[];
  unnamed: PreviewLine[];
  untouched: PreviewLine[];
  /** A link can be passed on and an address mistyped, so the operator must see whose these are. */
  invitations: { id: string; name: string; email: string; cohort: { id: string; name: string } }[];
  /** The open cohorts that would have no instructor. */
  untaught: { id: string; name: string }[];
  /** Changes if any of the above does. */
  fingerprint: string;
}

export async function previewErasure(reading: Prisma.TransactionClient, accountId: string): Promise<Preview> {
  const person = await selectPerson(reading, accountId);
  const shown = policiesFor(person).filter(({ label }) => label !== undefined);
  const counting = shown.map((one) => Prisma.sql`(select count(*)::int from ${tableOf(one)} where ${one.where})`);
  const [{ counts }] = await reading.$queryRaw<
    [{ counts: number[] }]
  >`select array[${Prisma.join(counting)}] as counts`;
  const lines = (...treatments: Policy['treatment'][]): PreviewLine[] =>
    shown
      .flatMap(({ treatment, label }, index) =>
        treatments.includes(treatment) ? { label: label!, count: counts[index]! } : [],
      )
      .filter(({ count }) => count > 0)
      .sort((one, other) => other.count - one.count);
  const teaches = { role: 'instructor', assistant: false, leftAt: null } as const;
  const colleague = { ...teaches, account: { id: { not: accountId }, removedAt: null } };
  const preview = {
    addresses: person.addresses,
    deleted: lines('deleted'),
    unnamed: lines('unnamed', 'rewritten'),
    untouched: lines('untouched'),
    invitations: await reading.invitation.findMany({
      where: { id: { in: person.invitations } },
      select: { id: true, name: true, email: true, cohort: { select: { id: true, name: true } } },
      orderBy: { id: 'asc' },
    }),
    untaught: await reading.cohort.findMany({
      where: { archivedAt: null, memberships: { some: { ...teaches, accountId }, none: colleague } },
      select: { id: true, name: true },
      orderBy: { id: 'asc' },
    }),
  };
  return { ...preview, fingerprint: hash('sha256', JSON.stringify(preview)) };
}
