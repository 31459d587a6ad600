/** Prepares the access tests' calls of the actions on erasure. */
import { onTestFinished, vi } from 'vitest';
import { previewErasure } from '#domain/erasure/preview.ts';
import { scratchFolder } from '#prisma/testing/scratch.ts';
import { database } from '#server/database.ts';
import { askForErasure } from '../requests.ts';

/** Makes the request, and returns the fields with which an operator would grant it. */
export async function requestedErasure(accountId: string): Promise<Record<string, string>> {
  vi.stubEnv('BACKUP_DIR', scratchFolder());
  onTestFinished(() => void vi.unstubAllEnvs());
  await askForErasure(accountId);
  const { fingerprint } = await previewErasure(database(), accountId);
  return { accountId, fingerprint, email: `${accountId}@example.test` };
}
