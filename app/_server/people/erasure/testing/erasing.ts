import { eraseAccount } from '#domain/erasure/erase.ts';
import { ledgerIn } from '#domain/erasure/ledger.ts';
import { previewErasure } from '#domain/erasure/preview.ts';
import { writeBackup } from '#prisma/backup/write.ts';
import { scratchFolder } from '#prisma/testing/scratch.ts';
import { database } from '#server/database.ts';
import { someActor } from '#server/testing/database.ts';
import { askForErasure } from '../requests.ts';

/** Makes the request, and returns what a new operator would send after reading the preview. */
export async function orderFor({ id: accountId }: { id: string }) {
  await askForErasure(accountId);
  const { fingerprint } = await previewErasure(database(), accountId);
  return { accountId, by: (await someActor(true)).id, fingerprint, ledger: ledgerIn(scratchFolder()) };
}

export const erase = async (person: { id: string }) => eraseAccount(database(), await orderFor(person));

export const backUp = (file: string) =>
  writeBackup({ databaseUrl: process.env['DATABASE_URL']!, file, authSecret: null, now: new Date(), byHand: true });
