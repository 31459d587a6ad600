/** Reads attempts as Prisma would return them, for the pages that a whole class opens at once. Checks no policy. */
import { cache } from 'react';
import { attemptColumns } from '#domain/work/access/visibility.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';

/** A learner's attempts at one kata, highest number first. Read once per page. */
export const readKataAttempts = cache(
  (accountId: string, kata: string): Promise<readonly Attempt[]> => database().$select`
    select ${attemptColumns} from "Attempt" where "accountId" = ${accountId}::uuid and kata = ${kata}
    order by number desc`,
);

/** `id` must be a UUID. */
export async function readAttempt(id: string): Promise<Attempt | null> {
  const [row] = await database().$select<Attempt[]>`select ${attemptColumns} from "Attempt" where id = ${id}::uuid`;
  return row ?? null;
}
