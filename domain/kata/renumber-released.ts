/**
 * The fifth release began a hint or step at every line that starts with `## `, and moved nothing when a version was
 * added. This brings the numbers that it stored up to date, once per kata.
 */
import { FolderError } from '#content/folder-files/layout.ts';
import { outline, releasedHintMoves, releasedSteps } from '#content/folder-files/outline.ts';
import { stepMoves } from '#content/folder-files/renumber.ts';
import type { Prisma, PrismaClient } from '#prisma/generated/client.ts';
import { moveHints, moveSteps } from './move-progress.ts';
import { readVersion } from './read-version.ts';

/** The mark goes in the same transaction, so of several machines one does the work, and a crash leaves it undone. */
export const renumberReleased = (database: PrismaClient, kata: string): Promise<void> =>
  database.$transaction(async (transaction) => {
    const where = { slug: kata, hasReleasedNumbers: true };
    const { count } = await transaction.ownKata.updateMany({ where, data: { hasReleasedNumbers: false } });
    if (count === 0) return;
    const contracts = await transaction.$queryRaw<Contract[]>`
      select contract, array_agg(number order by number) as versions from "KataVersion"
      where kata = ${kata} group by contract`;
    for (const contract of contracts)
      await renumberContract(transaction, kata, contract).catch((error: unknown) => {
        // No page can show such a version's hints or steps, and it must not keep the site from starting.
        if (!(error instanceof FolderError)) throw error;
      });
  });

interface Contract {
  contract: number;
  /** The last serves its attempts. */
  versions: number[];
}

/** A verdict names the version that counted its steps. A hint's use names none, and pages took it for the newest's. */
async function renumberContract(transaction: Prisma.TransactionClient, kata: string, { contract, versions }: Contract) {
  const { files: serving } = await readVersion(transaction, kata, versions.at(-1)!);
  await moveHints(transaction, { kata, contract }, releasedHintMoves(serving));
  const { steps } = outline(serving);
  for (const version of versions) {
    const counted = releasedSteps((await readVersion(transaction, kata, version)).files);
    await moveSteps(transaction, { kata, contract, version }, stepMoves(counted, steps));
  }
}
