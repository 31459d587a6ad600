/** Tells a learner in a linked cohort why they cannot start an exam yet. */
import type { OwnMembership } from '#domain/work/access/own-courses.ts';
import { readHeldBack } from '#domain/work/exam/held-back.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { asCohort } from '#server/readers.ts';

/** Null if nothing holds them back. A cohort without a platform costs no statement. */
export async function selectWhyWaiting(
  database: Prisma.TransactionClient,
  accountId: string,
  { id, hasPlatform, platformToLink }: OwnMembership,
  assignment: string,
): Promise<string | null> {
  if (!hasPlatform) return null;
  switch ((await readHeldBack(asCohort(id, database), assignment, [accountId])).get(accountId)) {
    case 'unlinked':
      if (platformToLink === null) return 'Ask your instructor to admit you, then press Start.';
      return `Link your account first: open a link in your course in ${platformToLink}, in this browser. If you can’t, ask your instructor to admit you, then press Start.`;
    case 'no-section':
      return 'Sections sit this exam at different times, and the site doesn’t know yours. Ask your instructor to admit you, then press Start.';
    case 'maybe-sat':
      return 'Your instructor must check that this is your only account. Ask them to admit you, then press Start.';
    case undefined:
      return null;
  }
}
