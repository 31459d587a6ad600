/** A new argument earns points without a review, so a returned one must not pass for new. */
import { isStandingReturn } from '#content/standing/cohort-count.ts';
import { decodeWriting } from '#domain/writing/texts.ts';
import type { Prisma, Writing } from '#prisma/generated/client.ts';

/** Whether it has the words of a returned version in its own attempt, or of a cohort's standing return in another. */
export async function repeatsReturned(
  transaction: Prisma.TransactionClient,
  { accountId, kata, attemptId }: Pick<Writing, 'accountId' | 'kata' | 'attemptId'>,
  argument: string,
): Promise<boolean> {
  const returned = await transaction.writing.findMany({
    where: { accountId, kata, kind: 'argument', reviews: { some: { outcome: 'returned', selfAssessed: false } } },
    include: {
      reviews: { select: { outcome: true, cohortIds: true }, orderBy: [{ createdAt: 'asc' }, { id: 'asc' }] },
    },
  });
  const letters = lettersOf(argument);
  return returned
    .filter(
      (row) =>
        row.attemptId === attemptId ||
        row.reviews.some((review) => isStandingReturn(review, row.reviews, review.cohortIds)),
    )
    .map(({ text }) => decodeWriting('argument', text))
    .some((text) => text.kind === 'argument' && lettersOf(text.argument) === letters);
}

/** Spacing, case and punctuation make no new argument. A sign may: `<` is not `<=`. */
const lettersOf = (text: string): string =>
  text
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/[\s\p{P}\p{C}]/gu, '');
