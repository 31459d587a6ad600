/** Stores an assignment's regrade as a worker leaves it, without the judge. */
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { AssignmentRegrade, PrismaClient } from '#prisma/generated/client.ts';
import { unrestricted } from '../../access/reader.ts';
import { countedAmong } from '../assignment/effects.ts';
import { applyRegrade } from '../assignment/regrades.ts';
import { readCandidates, resultOf, storeResult } from '../assignment/results.ts';

type Terms = Pick<AssignmentRegrade, 'cohortId' | 'assignment' | 'kata'>;

/** `verdicts` are the new ones, by submission id. With `apply`, they also come to count. */
export async function storeRegrade(
  database: PrismaClient,
  terms: Terms,
  verdicts: Readonly<Record<string, Verdict>>,
  apply?: 'gains' | 'both',
): Promise<string> {
  const own = await database.ownKata.findUnique({ where: { slug: terms.kata } });
  const task = { create: { kind: 'regrade', state: 'done', outcome: 'judged', createdAt: new Date() } } as const;
  const versions = own ? { [own.slug]: own.version } : {};
  const regrade = await database.assignmentRegrade.create({ data: { ...terms, versions, task } });
  const reader = unrestricted(database, 'regrade');
  for (const [submissionId, verdict] of Object.entries(verdicts)) {
    const { kata } = await database.submission.findUniqueOrThrow({
      where: { id: submissionId },
      select: { kata: true },
    });
    await storeResult(reader, { regradeId: regrade.id, submissionId }, resultOf(kata, verdict));
  }
  if (apply) {
    const counted = countedAmong(await readCandidates(reader, regrade), apply === 'both');
    await database.$transaction((transaction) => applyRegrade(transaction, regrade, counted, apply === 'both'));
  }
  return regrade.id;
}
