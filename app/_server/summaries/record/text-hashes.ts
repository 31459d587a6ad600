/** Hashes of learners' prose, which prove a text without revealing it. */
import { createHash } from 'node:crypto';
import { database } from '#server/database.ts';
import type { TextHashes } from './snapshot.ts';

/** Returns hex SHA-256 hashes by writing id. Omits ids that do not belong to this account. */
export async function selectTextHashes(accountId: string, writings: readonly string[]): Promise<TextHashes> {
  const rows = await database().writing.findMany({
    where: { accountId, id: { in: [...writings] } },
    select: { id: true, text: true },
  });
  return new Map(rows.map(({ id, text }) => [id, createHash('sha256').update(text).digest('hex')]));
}
